import { anyCharacter, fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { KvCommandError } from './command-bytes.js';
import {
  decodeCommand,
  encodeCommand,
  featureOf,
  type KvCommand,
  otherEncoding,
} from './kv-command.js';
import { TimedStore } from './test/timed-store.js';

// Only text that UTF-8 can encode: a request cannot contain anything else.
const key = fc.string({ unit: anyCharacter });
const value = fc.uint8Array();

const index = fc.integer({ min: 1, max: 2 ** 48 - 1 });
const tags = fc.oneof(fc.constant(undefined), fc.constant('*' as const), fc.array(index));
const condition = fc.oneof(
  fc.constant(undefined),
  fc.record({ index: fc.option(index) }),
  fc.record({ match: tags, noneMatch: tags }),
);
const keepTtl = fc.constantFrom(true as const, undefined);
const optional = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined });
const kind = <Type extends string>(type: Type) => ({ type: fc.constant(type), key });
const lifetime = { ttlMs: optional(index), lease: optional(index) };
const fence = { lock: key, token: index };
const guards = { condition, fence: optional(fc.record(fence)) };
const operations = fc.array(
  fc.oneof(
    fc.record(kind('get')),
    fc.record({ ...kind('set'), value, keepTtl, ...lifetime }),
    fc.record({ ...kind('touch'), ...lifetime }),
    fc.record(kind('remove')),
    fc.record({ ...kind('increment'), by: fc.maxSafeInteger(), ...lifetime }),
  ),
);
const checks = fc.array(
  fc.oneof(
    fc.record({ ...kind('index'), index }),
    fc.record({ ...kind('exists'), exists: fc.boolean() }),
    fc.record({ ...kind('value'), value }),
    fc.record({ ...kind('at-least'), atLeast: fc.maxSafeInteger() }),
    fc.record({ type: fc.constant('fence' as const), ...fence }),
  ),
);
const command: fc.Arbitrary<KvCommand> = fc.oneof(
  fc.record({ ...kind('set'), value, condition }),
  fc.record({ ...kind('set'), value, keepTtl, ...lifetime, ...guards }),
  fc.record({ ...kind('touch'), ...lifetime, ...guards }),
  fc.record({ ...kind('remove'), ...guards }),
  fc.record({
    type: fc.constant('txn' as const),
    checks,
    success: operations,
    failure: operations,
  }),
  fc.record({ type: fc.constant('remove-prefix' as const), prefix: key, limit: index }),
);

/** A decoded value can have another type of byte array. */
function plain(data: unknown): unknown {
  if (data instanceof Uint8Array) return [...data];
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([name, field]) => [name, plain(field)]));
}

test.prop([command, fc.boolean()])(
  'decoding returns the command that was encoded',
  (command, hasLists) => {
    expect(plain(decodeCommand(encodeCommand(command, hasLists)))).toEqual(plain(command));
  },
);

test.prop([command])('each encoding of a command leads to the bytes of the other', (command) => {
  const [older, newer] = [encodeCommand(command), encodeCommand(command, true)];
  const isSame = Buffer.compare(older, newer) === 0;
  expect([otherEncoding(older), otherEncoding(newer)]).toEqual(
    isSame ? [null, null] : [newer, older],
  );
});

test.prop([command, fc.nat(), fc.nat(3), fc.uint8Array({ maxLength: 3 })])(
  'a damaged command is refused with KvCommandError, or is another valid command',
  (command, position, removed, inserted) => {
    const bytes = [...encodeCommand(command, true)];
    bytes.splice(position % bytes.length, removed, ...inserted);
    const damaged = Uint8Array.from(bytes);
    expect(() => otherEncoding(damaged)).not.toThrow();
    try {
      decodeCommand(damaged);
    } catch (error) {
      expect(error).toBeInstanceOf(KvCommandError);
      return;
    }
    expect(() =>
      new TimedStore().machine.apply({ index: 1, term: 1, data: damaged }),
    ).not.toThrow();
  },
);

test.each([0, -1, 1.5, NaN, 2 ** 48])('a TTL of %d never reaches the log in version 5', (ttlMs) => {
  expect(() => encodeCommand({ type: 'touch', key: 'k', ttlMs }, true)).toThrow(RangeError);
});

test('the bytes of version 5 stay as they are in stored logs', () => {
  const hex = (command: KvCommand) => Buffer.from(encodeCommand(command, true)).toString('hex');
  const [key, value] = ['k', Buffer.from('v')];
  const guarded = { key, fence: { lock: 'l', token: 3 } };
  const commands: KvCommand[] = [
    { type: 'set', ...guarded, value, ttlMs: 2, keepTtl: true, condition: { index: 4 } },
    { type: 'touch', key, lease: 2, condition: { match: '*', noneMatch: [4] } },
    {
      type: 'txn',
      checks: [
        { type: 'index', key, index: 2 },
        { type: 'exists', key, exists: true },
        { type: 'value', key, value },
        { type: 'at-least', key, atLeast: -2 },
        { type: 'fence', ...guarded.fence },
      ],
      success: [
        { type: 'get', key },
        { type: 'remove', key },
      ],
      failure: [{ type: 'increment', key, by: 1 }],
    },
  ];
  expect(commands.map(hex)).toMatchInlineSnapshot(`
    [
      "050201006b0200000000000000000000000101000000760104000000000003000000000001006c",
      "050301006b0000000000000200000000000201020100040000000000000000000000",
      "050005000001006b0200000000000101006b010201006b01000000760301006b00000000000000c00401006c03000000000002000101006b0401006b01000501006b000000000000000000000000000000000000f03f",
    ]
  `);
});

test('an idempotency key recognizes its command across the change of the encoding', () => {
  const store = new TimedStore();
  const set: KvCommand = { type: 'set', key: 'k', value: Buffer.from('v'), ttlMs: 5 };
  for (const [key, isNew] of [
    ['up', false],
    ['down', true],
  ] as const) {
    const first = store.keyed(key, set, isNew);
    expect(store.keyed(key, set, !isNew)).toEqual(first);
    expect(store.keyed(key, { ...set, ttlMs: 6 }, !isNew)).toBe('key-reused');
  }
});

test('a command without condition or limit is encoded in version 1, which older members can read', () => {
  const set: KvCommand = { type: 'set', key: 'k', value: Buffer.from('v') };
  expect(Buffer.from(encodeCommand(set)).toString('hex')).toBe('010101006b76');
  const removal: KvCommand = { type: 'remove', key: 'k' };
  expect(Buffer.from(encodeCommand(removal)).toString('hex')).toBe('010201006b');
});

test.prop([fc.uint8Array()])(
  'decoding arbitrary bytes throws no other error than KvCommandError',
  (bytes) => {
    try {
      decodeCommand(bytes);
    } catch (error) {
      expect(error).toBeInstanceOf(KvCommandError);
    }
  },
);

test('a byte order mark at the start of a key is preserved', () => {
  const removal: KvCommand = { type: 'remove', key: '\uFEFFkey' };
  expect(decodeCommand(encodeCommand(removal))).toEqual(removal);
});

test('a key may contain the replacement character, but no invalid UTF-8', () => {
  const removal: KvCommand = { type: 'remove', key: 'a\uFFFD' };
  const bytes = encodeCommand(removal);
  expect(decodeCommand(bytes)).toEqual(removal);
  expect(() => decodeCommand(bytes.fill(0xff, bytes.length - 1))).toThrow('not valid UTF-8');
});

test('the error for a command of a later version names the version', () => {
  const bytes = encodeCommand({ type: 'remove', key: 'k' });
  bytes[0] = 9;
  expect(() => decodeCommand(bytes)).toThrow('version 9');
});

test('a command of version 3 has the same bytes in whatever order its fields are given', () => {
  const set: KvCommand = { ttlMs: 5, value: Buffer.of(255), key: 'k', type: 'set' };
  const bytes = Buffer.from('\u0003{"type":"set","key":"k","value":"/w==","ttlMs":5}');
  expect(encodeCommand(set)).toEqual(bytes);
  expect(decodeCommand(bytes)).toEqual(set);
});

test.each(['', 'null', '{"type":"later"}', '{"type":"remove","key":"k","later":1}'])(
  'the command %j of version 3 is refused instead of being applied in part',
  (json) => {
    expect(() => decodeCommand(Buffer.from(`\u0003${json}`))).toThrow(KvCommandError);
  },
);

const set = { type: 'set', key: 'k', value: Buffer.from('v') } as const;
const touch = { type: 'touch', key: 'k', ttlMs: 1 } as const;
const txn = { type: 'txn' as const, checks: [], success: [set], failure: [] };

test.each<[string | null, KvCommand]>([
  [null, { ...set, condition: { index: 7 } }],
  ['coordination', { ...set, ttlMs: 1, condition: { index: null } }],
  ['coordination', txn],
  ['key-updates', touch],
  ['key-updates', { ...set, keepTtl: true }],
  ['key-updates', { type: 'remove', key: 'k', condition: { match: '*' } }],
  ['key-updates', { ...txn, failure: [touch] }],
  ['key-updates', { ...txn, success: [{ ...set, keepTtl: true }] }],
  ['key-updates', { ...txn, checks: [{ type: 'at-least', key: 'k', atLeast: 1 }] }],
])('the feature %s is needed by %j', (feature, needing) => {
  expect(featureOf(encodeCommand(needing))).toBe(feature);
});
