import { anyCharacter, fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import {
  decodeSessionEntry,
  encodeSessionEntry,
  isKey,
  type SessionEntry,
} from './session-entry.js';
import { maxTtlMs } from './session-rules.js';

const number = fc.integer({ min: 1, max: 2 ** 47 });
const data = fc.uint8Array({ maxLength: 100 }).map((bytes) => Buffer.from(bytes));
const key = fc.string({ minLength: 1, maxLength: 80, unit: anyCharacter }).filter(isKey);

const entry: fc.Arbitrary<SessionEntry> = fc.oneof(
  fc.record({
    type: fc.constant('register'),
    ttlMs: fc.integer({ min: 1000, max: maxTtlMs }),
  }),
  fc
    .record({ session: number, sequence: number, acknowledgedBelow: number, data })
    .map(({ acknowledgedBelow, ...rest }) => ({
      type: 'command' as const,
      ...rest,
      acknowledgedBelow: Math.min(acknowledgedBelow, rest.sequence),
    })),
  fc.record({ type: fc.constantFrom('keep-alive', 'close'), session: number }),
  fc.record({ type: fc.constant('time'), elapsedMs: number }),
  fc.record({ type: fc.constant('keyed'), key, owner: fc.option(key, { nil: undefined }), data }),
  fc.record({
    type: fc.constant('list'),
    session: number,
    acknowledgedBelow: fc.constant(1),
    commands: fc.array(fc.record({ sequence: number, data }), { minLength: 1 }),
  }),
);

describe('decodeSessionEntry', () => {
  test.prop([entry])('returns what was encoded', (each) => {
    expect(decodeSessionEntry(encodeSessionEntry(each))).toEqual(each);
  });

  test.prop([fc.integer({ min: 0, max: 11 }), fc.uint8Array({ maxLength: 60 })])(
    'never throws, whatever the bytes are',
    (kind, bytes) => {
      expect(() => decodeSessionEntry(Buffer.concat([Buffer.of(kind), bytes]))).not.toThrow();
    },
  );

  test.prop([entry, fc.nat()])('returns null for truncated entries', (each, at) => {
    const bytes = encodeSessionEntry(each);
    // Commands can have any length, so only what precedes the command can be detected as truncated.
    const head = 'data' in each ? bytes.length - each.data.length : bytes.length;
    const cut = bytes.subarray(0, at % head);
    // A list that is cut between two commands is a shorter list. The checksum of the log detects that.
    const shorterLists =
      each.type === 'list'
        ? each.commands.map((_, n) => ({ ...each, commands: each.commands.slice(0, n + 1) }))
        : [];
    const shorter = shorterLists.find((list) => encodeSessionEntry(list).length === cut.length);
    expect(decodeSessionEntry(cut)).toEqual(shorter ?? null);
  });

  test('returns null when a field is out of range', () => {
    const session = { type: 'command', session: 1, data: Buffer.of() } as const;
    const nonsense: readonly SessionEntry[] = [
      { type: 'register', ttlMs: 999 },
      { type: 'register', ttlMs: maxTtlMs + 1 },
      { ...session, sequence: 1, acknowledgedBelow: 2 },
      { type: 'keyed', key: '', data: Buffer.of() },
    ];
    for (const each of nonsense) expect(decodeSessionEntry(encodeSessionEntry(each))).toBeNull();
  });
});
