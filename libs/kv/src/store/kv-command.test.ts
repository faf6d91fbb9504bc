import { expect } from 'vitest';
import { fc, test } from '../../../../vitest.properties.js';
import {
  decodeCommand,
  encodeCommand,
  featureOf,
  type KvCommand,
  KvCommandError,
} from './kv-command.js';

// Only text that UTF-8 can encode: a request cannot contain anything else.
const key = fc.string({ unit: 'binary' });
const value = fc.uint8Array();

const index = fc.integer({ min: 1, max: 2 ** 48 - 1 });
const tags = fc.oneof(fc.constant(undefined), fc.constant('*' as const), fc.array(index));
const condition = fc.oneof(
  fc.constant(undefined),
  fc.record({ index: fc.option(index) }),
  fc.record({ match: tags, noneMatch: tags }),
);
const keepTtl = fc.constantFrom(true as const, undefined);
const command: fc.Arbitrary<KvCommand> = fc.oneof(
  fc.record({ type: fc.constant('set' as const), key, value, keepTtl, condition }),
  fc.record({ type: fc.constant('touch' as const), key, ttlMs: index, condition }),
  fc.record({ type: fc.constant('remove' as const), key, condition }),
  fc.record({ type: fc.constant('remove-prefix' as const), prefix: key, limit: index }),
);

test.prop([command])('decoding returns the command that was encoded', (command) => {
  // A decoded value can have another type of byte array.
  const plain = (command: KvCommand) =>
    command.type === 'set' ? { ...command, value: [...command.value] } : command;
  expect(plain(decodeCommand(encodeCommand(command)))).toEqual(plain(command));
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
