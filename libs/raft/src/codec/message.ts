import { EntryBatch } from '../core/entry-batch.js';
import type { AppendRequest, Message, Refusal, VoteRefusal } from '../core/message.js';
import { findMalformed, findMalformedSnapshot } from '../core/well-formed.js';
import {
  blob,
  changeRequest,
  commands,
  entries,
  enumeration,
  flag,
  list,
  nullable,
  number,
  shortText,
  trailing,
} from './field.js';
import { union } from './layout.js';
import { MalformedMessageError } from './malformed.js';
import { checkMemberIds } from './membership.js';
import { Reader } from './reader.js';
import { snapshotInfo } from './snapshot.js';

const voteRefusal = nullable(
  enumeration<VoteRefusal>({
    'stale-term': 1,
    'already-voted': 2,
    'log-behind': 3,
    'leader-alive': 4,
    blank: 5,
    'not-a-member': 6,
  }),
);

const refusal = nullable(
  enumeration<Refusal>({
    'not-leader': 1,
    'no-leader': 2,
    'not-bootstrapped': 3,
    'already-bootstrapped': 4,
    'transfer-in-progress': 5,
    'transfer-target-unfit': 6,
    'transfer-timed-out': 7,
    'change-in-progress': 8,
    'leader-not-ready': 9,
    'unknown-member': 10,
    'last-voter': 11,
    overloaded: 12,
    'leadership-lost': 13,
    'storage-fault': 14,
    'id-in-use': 15,
    'address-in-use': 16,
    'configuration-changed': 17,
    removed: 18,
    'not-a-voter': 19,
  }),
);

/**
 * The encoding of all messages. A new protocol version may append fields to a message: older readers ignore
 * the bytes after the fields that they know.
 */
const anyMessage = union<Message>({
  'vote-request': {
    tag: 1,
    fields: { term: number, preVote: flag, transfer: flag, lastIndex: number, lastTerm: number },
  },
  'vote-response': {
    tag: 2,
    fields: {
      term: number,
      preVote: flag,
      refusal: voteRefusal,
      configurationIndex: number,
    },
  },
  'append-request': {
    tag: 3,
    fields: {
      term: number,
      session: number,
      prevIndex: number,
      prevTerm: number,
      entries,
      commit: number,
    },
  },
  'append-response': {
    tag: 4,
    fields: {
      term: number,
      session: number,
      match: nullable(number),
      rejectedIndex: number,
      conflictIndex: number,
      conflictTerm: number,
    },
  },
  heartbeat: {
    tag: 5,
    fields: {
      term: number,
      session: number,
      commit: number,
      readPosition: number,
      sentAt: number,
      echo: number,
      known: number,
      quorumAgeMs: number,
      isStalled: trailing(flag),
    },
  },
  'heartbeat-response': {
    tag: 6,
    fields: {
      term: number,
      session: number,
      readPosition: number,
      sentAt: number,
      holdMs: number,
      clock: number,
      cannotStore: trailing(flag),
    },
  },
  'timeout-now': {
    tag: 7,
    fields: { term: number, lastIndex: number },
  },
  'propose-request': {
    tag: 8,
    fields: { term: number, id: number, commands },
  },
  'propose-response': {
    tag: 9,
    fields: { term: number, id: number, refusal, index: number, entryTerm: number },
  },
  'read-request': {
    tag: 10,
    fields: { term: number, id: number },
  },
  'read-response': {
    tag: 11,
    fields: { term: number, id: number, refusal, index: number },
  },
  'membership-request': {
    tag: 12,
    fields: { term: number, id: number, change: changeRequest },
  },
  'membership-response': {
    tag: 13,
    fields: {
      term: number,
      id: number,
      refusal,
      index: number,
      entryTerm: number,
      unconfirmed: trailing(list(number, shortText)),
    },
  },
  'snapshot-request': {
    tag: 14,
    fields: { term: number, session: number, snapshot: snapshotInfo, offset: number, data: blob },
  },
  'snapshot-response': {
    tag: 15,
    fields: { term: number, session: number, index: number, received: number, done: flag },
  },
});

/** Size of the encoded message. */
export function messageBytes(message: Message): number {
  return anyMessage.bytes(message);
}

/** Writes the message at `offset` and returns the offset after it. */
export function writeMessage(buffer: Buffer, offset: number, message: Message): number {
  return anyMessage.write(buffer, offset, message);
}

/**
 * Decodes the message in the buffer. Its entries and commands are views of the buffer, not copies.
 * @throws MalformedMessageError when the bytes are no valid message. Throws no other error.
 */
export function readMessage(buffer: Buffer): Message {
  const message = anyMessage.read(new Reader(buffer));
  check(message);
  return message;
}

function check(message: Message): void {
  if (message.type === 'append-request') checkEntries(message);
  if (message.type !== 'snapshot-request') return;
  const malformed = findMalformedSnapshot(message);
  if (malformed !== null) throw new MalformedMessageError(malformed);
}

function checkEntries(request: AppendRequest): void {
  const malformed = findMalformed(request);
  if (malformed !== null) throw new MalformedMessageError(malformed);
  for (const { data } of EntryBatch.of(request.entries).ofType('configuration')) {
    checkMemberIds(data);
  }
}
