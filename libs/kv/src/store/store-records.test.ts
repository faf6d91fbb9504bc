import { fc, test } from '@quorate/test-kit/properties';
import { expect, it } from 'vitest';
import { encodeCommand, type KvCommand } from './kv-command.js';
import { KvSnapshotError } from './kv-snapshot.js';
import { KvStateMachine } from './kv-state-machine.js';
import { text } from './test/machine.js';
import { TimedStore } from './test/timed-store.js';

const hex = (digits: string) => Buffer.from(digits.replaceAll(' ', ''), 'hex');
const keyA = hex('0100 01000000 020000000000 020000000000 010000000000 61 76');
const version2 = [hex('02 010000000000'), keyA];
const records = [
  '{"type":"lease","id":1,"ttlMs":60000,"endedRequest":0}',
  '{"type":"key","lease":1,"key":"a"}',
  '{"type":"lock","lease":1,"request":1,"name":"job","token":3,"value":""}',
];
const version3 = (some = records) => [
  hex('03 010000000000 030000000000'),
  keyA,
  text(`[${some.join(',')}]`),
];

function loaded(chunks: readonly Uint8Array[]): KvStateMachine {
  const machine = new KvStateMachine();
  const restoration = machine.restore();
  for (const chunk of chunks) restoration.write(chunk);
  restoration.finish();
  return machine;
}

it('a snapshot of version 2 is read, and can then get a lease', () => {
  const machine = loaded(version2);
  machine.apply({ index: 3, term: 1, data: encodeCommand({ type: 'grant-lease', ttlMs: 1000 }) });
  const migrated = loaded([...machine.snapshot()]);
  expect(migrated.keys.get('a')).toEqual({ value: 'v', index: 2, createdIndex: 2, version: 1 });
  expect(migrated.store.leases.size).toBe(1);
});

it('a snapshot of version 3 has the leases and locks of the store that wrote it', () => {
  const store = new TimedStore();
  store.set('a', { lease: store.lease() });
  store.acquire(1);
  expect([...loaded(version3()).snapshot()]).toEqual([...store.machine.snapshot()]);
  expect([...store.machine.snapshot()].slice(1)).toEqual(version3().slice(1));
});

it('a snapshot gets the field of an eviction only after its feature is on', () => {
  const store = new TimedStore();
  store.acquire(store.lease());
  const leaseAfterEviction = () => {
    store.acquire(1, 0);
    store.apply({ type: 'evict', name: 'job' });
    return String([...loaded([...store.machine.snapshot()]).snapshot()].at(-1));
  };
  expect(leaseAfterEviction()).toContain('{"type":"lease","id":1,"ttlMs":60000,"endedRequest":1}');
  store.limitTo(1_000_000);
  expect(leaseAfterEviction()).toContain('"endedRequest":1,"lastEviction":7}');
});

it.each([
  ['2 records of leases and limits instead of 3', records.slice(0, 2)],
  ['the lease 1 of a key is missing', records.slice(1)],
  ['an unknown form', ['{"type":"later"}']],
])('a damaged snapshot is refused: %s', (message, some) => {
  expect(() => loaded(version3(some))).toThrow(message);
});

test.prop([fc.oneof(fc.uint8Array(), fc.json().map(text))])(
  'arbitrary records of leases are refused with a KvSnapshotError',
  (chunk) => {
    expect(() => loaded([...version3().slice(0, 2), chunk])).toThrow(KvSnapshotError);
  },
);

const kind = <Type extends string>(type: Type) => fc.constant(type);
const lease = fc.integer({ min: 1, max: 4 });
const key = fc.constantFrom('a', 'b', 'c', '\u{1f600}', '\uff5e');
const value = fc.uint8Array({ maxLength: 3 });
const request = { name: fc.constantFrom('x', 'y'), lease, request: fc.nat(3) };
const ms = fc.integer({ min: 1, max: 900 });
const steps = fc.array<KvCommand | number>(
  fc.oneof(
    ms,
    fc.record({ type: kind('set'), key, value, lease }),
    fc.record({ type: kind('set'), key, value, ttlMs: ms }),
    fc.record({ type: kind('renew-lease'), lease }),
    fc.record({ type: kind('acquire'), ...request, value, waits: fc.constant(true) }),
    fc.record({ type: kind('release'), ...request }),
  ),
  { minLength: 30 },
);

test.prop([steps, steps])(
  'a store that has loaded a snapshot has the same results and changes, and leaves nothing after all deadlines',
  (early, late) => {
    const play = (store: TimedStore, step: KvCommand | number) => {
      if (typeof step !== 'number') return [store.apply(step), store.changes];
      store.tick(step);
      return store.changes;
    };
    const original = new TimedStore();
    for (const ttlMs of [1000, 2000, 9000, 9000]) original.lease(ttlMs);
    for (const step of early) play(original, step);
    const copy = original.restored();
    const [readAtOnce, readLater] = [[...copy.machine.snapshot(50)], original.machine.snapshot(50)];
    for (const step of [...late, 0, 10_000]) expect(play(copy, step)).toEqual(play(original, step));
    expect([...readLater]).toEqual(readAtOnce);
    expect([...copy.machine.snapshot()]).toHaveLength(1);
    expect(copy.machine.keys.size).toBe(0);
  },
);
