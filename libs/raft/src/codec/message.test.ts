import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import {
  type ChangeRequest,
  decodeConfiguration,
  encodeConfiguration,
  type MembershipChange,
} from '../core/configuration.js';
import type { Entry } from '../core/entry.js';
import type { AppendRequest, Message, MessageType, SnapshotRequest } from '../core/message.js';
import type { SnapshotInfo } from '../core/snapshot.js';
import { MalformedMessageError } from './malformed.js';
import { messageBytes, readMessage, writeMessage } from './message.js';

const number = fc.integer({ min: 0, max: 2 ** 47 });
const flag = fc.boolean();
const id = fc.stringMatching(/^[A-Za-z0-9._-]{1,63}$/);
const data = fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes));
const attributes = fc.dictionary(fc.string({ maxLength: 20 }), fc.string({ maxLength: 20 }), {
  noNullPrototype: true,
});
const refusal = fc.constantFrom(
  null,
  ...([
    'not-leader',
    'no-leader',
    'not-bootstrapped',
    'already-bootstrapped',
    'transfer-in-progress',
    'transfer-target-unfit',
    'transfer-timed-out',
    'change-in-progress',
    'leader-not-ready',
    'unknown-member',
    'last-voter',
    'overloaded',
    'leadership-lost',
    'storage-fault',
  ] as const),
);

const member = fc.record({
  id,
  address: fc.webAuthority({ withPort: true }),
  incarnation: id,
  promote: flag,
  attributes,
});

const oneChange: fc.Arbitrary<MembershipChange> = fc.oneof(
  fc.record({ type: fc.constant('add' as const), member }),
  fc.record({ type: fc.constantFrom('promote', 'demote', 'remove'), id }),
);

const change: fc.Arbitrary<ChangeRequest> = fc.record({
  changes: fc.array(oneChange, { maxLength: 4 }),
  expectedIndex: fc.option(number),
});

const configurationData = fc
  .uniqueArray(member, { selector: (one) => one.id, maxLength: 3 })
  .map((members) =>
    Buffer.from(
      encodeConfiguration({
        members: members.map((one) => ({ ...one, role: 'voter' as const })),
        outgoing: null,
      }),
    ),
  );

/** An append request with consecutive indexes and terms that never fall. */
const appendRequest: fc.Arbitrary<AppendRequest> = fc
  .record({
    prevIndex: fc.integer({ min: 0, max: 2 ** 46 }),
    prevTerm: fc.integer({ min: 0, max: 2 ** 46 }),
    session: number,
    commit: number,
    termAbove: fc.nat(),
    steps: fc.array(
      fc.record({
        rise: fc.nat({ max: 3 }),
        body: fc.oneof(
          fc.record({ type: fc.constantFrom('command', 'session', 'noop'), data }),
          fc.record({ type: fc.constant('configuration' as const), data: configurationData }),
        ),
      }),
      { maxLength: 8 },
    ),
  })
  .map(({ prevIndex, prevTerm, session, commit, termAbove, steps }) => {
    let term = prevTerm;
    const entries = steps.map(({ rise, body }, at): Entry => {
      term += rise;
      return { index: prevIndex + 1 + at, term, ...body };
    });
    return {
      type: 'append-request',
      term: term + termAbove,
      session,
      prevIndex,
      prevTerm,
      entries,
      commit,
    };
  });

/** One chunk of a snapshot, with consistent metadata. */
const snapshotRequest: fc.Arbitrary<SnapshotRequest> = fc
  .record({
    index: fc.integer({ min: 1, max: 2 ** 46 }),
    snapshotTerm: fc.integer({ min: 0, max: 2 ** 46 }),
    configurationAge: fc.nat(),
    configurationData,
    name: fc.stringMatching(/^[A-Za-z0-9._-]{1,128}$/),
    session: number,
    termAbove: fc.nat(),
    offset: fc.integer({ min: 0, max: 2 ** 40 }),
    data: data.filter(({ length }) => length > 0),
    bytesBehind: fc.nat(),
  })
  .map((piece) => ({
    type: 'snapshot-request',
    term: piece.snapshotTerm + piece.termAbove,
    session: piece.session,
    snapshot: {
      index: piece.index,
      term: piece.snapshotTerm,
      configuration: {
        index: Math.max(0, piece.index - piece.configurationAge),
        ...decodeConfiguration(piece.configurationData),
      },
      id: piece.name,
      bytes: piece.offset + piece.data.length + piece.bytesBehind,
    },
    offset: piece.offset,
    data: piece.data,
  }));

const kinds: { [Type in MessageType]: fc.Arbitrary<Extract<Message, { type: Type }>> } = {
  'vote-request': fc.record({
    type: fc.constant('vote-request'),
    term: number,
    preVote: flag,
    transfer: flag,
    lastIndex: number,
    lastTerm: number,
  }),
  'vote-response': fc.record({
    type: fc.constant('vote-response'),
    term: number,
    preVote: flag,
    refusal: fc.constantFrom(
      null,
      ...([
        'stale-term',
        'already-voted',
        'log-behind',
        'leader-alive',
        'blank',
        'not-a-member',
      ] as const),
    ),
    configurationIndex: number,
  }),
  'append-request': appendRequest,
  'append-response': fc.record({
    type: fc.constant('append-response'),
    term: number,
    session: number,
    match: fc.option(number),
    rejectedIndex: number,
    conflictIndex: number,
    conflictTerm: number,
  }),
  heartbeat: fc.record({
    type: fc.constant('heartbeat'),
    term: number,
    session: number,
    commit: number,
    readPosition: number,
    sentAt: number,
    echo: number,
    known: number,
    quorumAgeMs: number,
  }),
  'heartbeat-response': fc.record({
    type: fc.constant('heartbeat-response'),
    term: number,
    session: number,
    readPosition: number,
    sentAt: number,
    holdMs: number,
    clock: number,
  }),
  'snapshot-request': snapshotRequest,
  'snapshot-response': fc.record({
    type: fc.constant('snapshot-response'),
    term: number,
    session: number,
    index: number,
    received: number,
    done: flag,
  }),
  'timeout-now': fc.record({
    type: fc.constant('timeout-now'),
    term: number,
    lastIndex: number,
  }),
  'propose-request': fc.record({
    type: fc.constant('propose-request'),
    term: number,
    id: number,
    commands: fc.array(fc.record({ type: fc.constantFrom('command', 'session'), data }), {
      maxLength: 5,
    }),
  }),
  'propose-response': fc.record({
    type: fc.constant('propose-response'),
    term: number,
    id: number,
    refusal,
    index: number,
    entryTerm: number,
  }),
  'read-request': fc.record({ type: fc.constant('read-request'), term: number, id: number }),
  'read-response': fc.record({
    type: fc.constant('read-response'),
    term: number,
    id: number,
    refusal,
    index: number,
  }),
  'membership-request': fc.record({
    type: fc.constant('membership-request'),
    term: number,
    id: number,
    change,
  }),
  'membership-response': fc.record({
    type: fc.constant('membership-response'),
    term: number,
    id: number,
    refusal,
    index: number,
    entryTerm: number,
  }),
};

const anyMessage: fc.Arbitrary<Message> = fc.oneof(...Object.values(kinds));

function encode(message: Message): Buffer {
  const buffer = Buffer.alloc(messageBytes(message));
  expect(writeMessage(buffer, 0, message)).toBe(buffer.length);
  return buffer;
}

/** Reads a message and converts its entries to the form that `kinds` generates: an array with Buffers. */
function read(bytes: Buffer): Message {
  const message = readMessage(bytes);
  if (message.type !== 'append-request') return message;
  const entries = [...message.entries].map((one) => ({ ...one, data: Buffer.from(one.data) }));
  return { ...message, entries };
}

/** Reads a message; fails the test if reading throws anything but a MalformedMessageError. */
function readOrRefuse(bytes: Uint8Array): Message | MalformedMessageError {
  try {
    return readMessage(Buffer.from(bytes));
  } catch (error) {
    expect(error).toBeInstanceOf(MalformedMessageError);
    return error as MalformedMessageError;
  }
}

const entryAt = (index: number, term: number): Entry => ({
  index,
  term,
  type: 'command',
  data: Buffer.from('x'),
});

const append = (over: Partial<AppendRequest>): AppendRequest => ({
  type: 'append-request',
  term: 5,
  session: 1,
  prevIndex: 10,
  prevTerm: 3,
  entries: [entryAt(11, 3), entryAt(12, 4)],
  commit: 9,
  ...over,
});

describe('encoding of messages', () => {
  for (const [type, kind] of Object.entries(kinds) as [MessageType, fc.Arbitrary<Message>][]) {
    test.prop([kind])(`${type}: decoding returns the message that was encoded`, (message) => {
      expect(read(encode(message))).toEqual(message);
    });
  }

  test.prop([anyMessage, fc.uint8Array({ maxLength: 40 })])(
    'a message is read even when a later version has appended fields to it',
    (message, more) => {
      const optional: Partial<Record<Message['type'], object>> = {
        'membership-response': { unconfirmed: ['n2', 'n3'] },
        heartbeat: { isStalled: true },
        'heartbeat-response': { cannotStore: true },
      };
      const complete = { ...message, ...optional[message.type] };
      expect(read(Buffer.concat([encode(complete), more]))).toEqual(complete);
    },
  );

  test.prop([anyMessage, fc.nat({ max: 50 })])(
    'a message is written at the given offset, and no byte before it changes',
    (message, offset) => {
      const buffer = Buffer.alloc(offset + messageBytes(message), 0xee);
      expect(writeMessage(buffer, offset, message)).toBe(buffer.length);
      expect(read(buffer.subarray(offset))).toEqual(message);
      expect(buffer.subarray(0, offset)).toEqual(Buffer.alloc(offset, 0xee));
    },
  );
});

describe('invalid bytes throw a MalformedMessageError and no other error', () => {
  test.prop([fc.uint8Array({ maxLength: 200 })])(
    'random bytes are read or refused as malformed',
    (bytes) => {
      readOrRefuse(bytes);
    },
  );

  test.prop([fc.integer({ min: 1, max: 15 }), fc.uint8Array({ maxLength: 200 })])(
    'random bytes after a valid message tag are read or refused as malformed',
    (tag, bytes) => {
      readOrRefuse(Buffer.concat([Buffer.of(tag), bytes]));
    },
  );

  test.prop([anyMessage, fc.array(fc.tuple(fc.nat(), fc.nat({ max: 255 })), { maxLength: 4 })])(
    'a message with some changed bytes is read or refused as malformed',
    (message, changes) => {
      const bytes = encode(message);
      for (const [at, value] of changes) bytes[at % bytes.length] = value;
      readOrRefuse(bytes);
    },
  );

  test.prop([anyMessage, fc.nat()])('a truncated message is malformed', (message, at) => {
    const bytes = encode(message);
    expect(readOrRefuse(bytes.subarray(0, at % bytes.length))).toBeInstanceOf(
      MalformedMessageError,
    );
  });

  test('a count of entries, commands or bytes beyond the end of the message is malformed', () => {
    const entries = encode(append({ entries: [] }));
    entries.writeUInt32LE(0xffff_ffff, 1 + 4 * 6);
    expect(() => readMessage(entries)).toThrow(MalformedMessageError);

    const commands = encode({ type: 'propose-request', term: 1, id: 1, commands: [] });
    commands.writeUInt32LE(0xffff_ffff, 1 + 2 * 6);
    expect(() => readMessage(commands)).toThrow(MalformedMessageError);

    const length = encode({
      type: 'propose-request',
      term: 1,
      id: 1,
      commands: [{ type: 'command', data: Buffer.from('xy') }],
    });
    length.writeUInt32LE(0x00ff_ffff, 1 + 2 * 6 + 4);
    expect(() => readMessage(length)).toThrow(MalformedMessageError);
  });

  test('a command of an unknown type is malformed', () => {
    const commands = [{ type: 'session', data: Buffer.from('xy') }] as const;
    const bytes = encode({ type: 'propose-request', term: 1, id: 1, commands });
    bytes.writeUInt8(2, 1 + 2 * 6 + 4 + 3);
    expect(() => readMessage(bytes)).toThrow('unknown type of command');
  });

  test('a term or index above 2^47 is malformed: the node could not increase it safely', () => {
    const bytes = encode({ type: 'read-request', term: 1, id: 1 });
    bytes.fill(0xff, 1, 7);
    expect(() => readMessage(bytes)).toThrow('out of range');
  });
});

describe('validation of append requests', () => {
  const refused: Record<string, AppendRequest> = {
    'its first entry does not follow prevIndex': append({ entries: [entryAt(12, 4)] }),
    'an entry is missing': append({ entries: [entryAt(11, 3), entryAt(13, 4)] }),
    'an entry occurs twice': append({ entries: [entryAt(11, 3), entryAt(11, 3)] }),
    'an entry has a lower term than the entry before it': append({
      entries: [entryAt(11, 4), entryAt(12, 3)],
    }),
    'its first entry has a lower term than prevTerm': append({ entries: [entryAt(11, 2)] }),
    'an entry has a higher term than the request': append({ entries: [entryAt(11, 6)] }),
    'prevTerm is higher than the term of the request': append({ prevTerm: 6, entries: [] }),
  };
  for (const [reason, message] of Object.entries(refused)) {
    test(`an append request is refused when ${reason}`, () => {
      expect(() => readMessage(encode(message))).toThrow(MalformedMessageError);
    });
  }

  const member = {
    id: 'n1',
    address: '127.0.0.1:9000',
    incarnation: 'a',
    role: 'voter',
    promote: false,
    attributes: {},
  };
  const configurations: Record<string, unknown> = {
    'a configuration is not an object': [],
    'a configuration has no members': {},
    'a member has no id': { members: [{ ...member, id: undefined }] },
    'the id of a member is a path': { members: [{ ...member, id: '../n1' }] },
    'the id of a member is too long': { members: [{ ...member, id: 'n'.repeat(64) }] },
    'a member is neither voter nor learner': { members: [{ ...member, role: 'king' }] },
    'a member is listed twice': { members: [member, member] },
    'an outgoing member is listed twice': { members: [member], outgoing: [member, member] },
    'the id of an outgoing member is a path': {
      members: [member],
      outgoing: [{ ...member, id: '../n1' }],
    },
    'an attribute is not a string': { members: [{ ...member, attributes: { http: 8000 } }] },
  };
  for (const [reason, configuration] of Object.entries(configurations)) {
    test(`an append request is refused when ${reason}`, () => {
      const data = Buffer.from(JSON.stringify(configuration));
      const entry: Entry = { index: 11, term: 4, type: 'configuration', data };
      expect(() => readMessage(encode(append({ entries: [entry] })))).toThrow(
        MalformedMessageError,
      );
    });
  }
});

describe('validation of snapshot chunks', () => {
  const snapshot: SnapshotInfo = {
    index: 10,
    term: 3,
    configuration: { index: 4, members: [], outgoing: null },
    id: 'snapshot-10',
    bytes: 100,
  };
  const chunk = (over: Partial<SnapshotRequest>): SnapshotRequest => ({
    type: 'snapshot-request',
    term: 5,
    session: 1,
    snapshot,
    offset: 40,
    data: Buffer.alloc(60),
    ...over,
  });
  const refused: Record<string, SnapshotRequest> = {
    'it extends beyond the end of the snapshot': chunk({ offset: 41 }),
    'it is empty': chunk({ data: Buffer.alloc(0) }),
    'the snapshot covers no entry': chunk({ snapshot: { ...snapshot, index: 0 } }),
    'the snapshot has a higher term than the request': chunk({ term: 2 }),
    'the configuration has a higher index than the snapshot': chunk({
      snapshot: { ...snapshot, configuration: { index: 11, members: [], outgoing: null } },
    }),
    'the id of the snapshot is a path': chunk({ snapshot: { ...snapshot, id: '../other' } }),
    'the id of the snapshot is empty': chunk({ snapshot: { ...snapshot, id: '' } }),
  };

  test('a valid snapshot chunk is accepted', () => {
    expect(readMessage(encode(chunk({})))).toEqual(chunk({}));
  });

  for (const [reason, message] of Object.entries(refused)) {
    test(`a snapshot chunk is refused when ${reason}`, () => {
      expect(() => readMessage(encode(message))).toThrow(MalformedMessageError);
    });
  }

  test('a snapshot chunk is refused when its configuration cannot be decoded', () => {
    const bytes = encode(chunk({}));
    bytes.write('x', bytes.indexOf('members'));
    expect(() => readMessage(bytes)).toThrow('configuration');
  });
});

describe('validation of membership changes', () => {
  const refused: Record<string, unknown> = {
    'its type is unknown': { type: 'crown', id: 'n1' },
    'the id is missing': { type: 'remove' },
    'the id has an invalid character': { type: 'remove', id: 'n1\n' },
    'the member is missing': { type: 'add' },
    'the address is not a string': {
      type: 'add',
      member: { id: 'n1', address: 9000, incarnation: 'a', promote: true, attributes: {} },
    },
  };
  for (const [reason, json] of Object.entries(refused)) {
    test(`a membership change is refused when ${reason}`, () => {
      for (const changes of [[json], [json, json]]) {
        const change = { changes, expectedIndex: null } as unknown as ChangeRequest;
        const bytes = encode({ type: 'membership-request', term: 1, id: 1, change });
        expect(() => readMessage(bytes)).toThrow(MalformedMessageError);
      }
    });
  }

  test('a membership change is refused when the expected index is not an integer', () => {
    const change = { changes: [], expectedIndex: 1.5 };
    const bytes = encode({ type: 'membership-request', term: 1, id: 1, change });
    expect(() => readMessage(bytes)).toThrow(MalformedMessageError);
  });
});

test('a single membership change is encoded without a list', () => {
  const remove = { type: 'remove', id: 'n1' } as const;
  const change = { changes: [remove], expectedIndex: null };
  const bytes = encode({ type: 'membership-request', term: 1, id: 1, change });
  expect(JSON.parse(bytes.subarray(1 + 2 * 6 + 4).toString())).toEqual(remove);
});
