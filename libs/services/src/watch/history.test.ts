import { KvStateMachine, type StoreChange, toStored } from '@quorate/kv';
import { anyCharacter, fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { History } from './history.js';

const key = fc.string({ unit: anyCharacter });
const value = fc.oneof(
  fc.string(),
  fc.uint8Array().map(toStored),
  fc.constant(new Uint8Array(5000)),
);
const stored = fc.record({ value, index: fc.nat(), createdIndex: fc.nat(), version: fc.nat() });
const change: fc.Arbitrary<StoreChange> = fc.oneof(
  fc.record({ type: fc.constant('set'), key, stored }),
  fc.record({ type: fc.constantFrom('remove', 'expire'), key }),
  fc.record({ type: fc.constant('lock'), name: key, holder: fc.constant(null) }),
);

test.prop([
  fc.array(fc.array(change, { minLength: 1, maxLength: 3 }), { minLength: 20 }),
  fc.constantFrom(20_000, 500_000, 5_000_000),
  fc.nat(40),
])(
  'the history returns each entry after its floor unchanged, and stays within its limit',
  (all, maxBytes, skipped) => {
    const history = new History(new KvStateMachine(), maxBytes);
    const entries = all.map((changes, i) => ({ index: 2 * i + 1, changes }));
    for (const { index, changes } of entries) history.applied(index, changes);
    expect(history.bytes).toBeLessThanOrEqual(maxBytes);
    const floor = history.floor(2 * all.length);
    for (const after of [floor, floor + skipped]) {
      expect([...history.after(after)]).toEqual(entries.filter(({ index }) => index > after));
    }
  },
);
