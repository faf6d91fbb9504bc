import { compareKeys } from '@quorate/contract';
import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect, it, vi } from 'vitest';
import { bytesOf } from './stored-bytes.js';
import { type KeysView, StoredKeys, type StoredValue } from './stored-keys.js';

/** Characters on both sides of the range where the orders of UTF-8 and UTF-16 differ. */
const key = fc.string({ unit: fc.constantFrom('a', 'b', '\ud7ff', '\u{1f600}', '\uff5e') });

test.prop([fc.uniqueArray(key, { maxLength: 200 })])(
  'every key is found, and the keys are in the order of their UTF-8 bytes',
  (keys) => {
    const stored = new StoredKeys();
    for (const [index, one] of keys.entries()) {
      stored.write(one, '', index);
    }
    expect(keys.map((one) => stored.get(one)?.index)).toEqual([...keys.keys()]);
    expect([...stored.keys()]).toEqual([...keys].sort(compareKeys));
  },
);

const step = fc.tuple(
  fc.constantFrom('write', 'write', 'write', 'delete', 'clone'),
  fc.constantFrom('a', 'b'),
);

test.prop([fc.array(step, { minLength: 40 })])(
  'the keys have their latest values, and later writes change neither a clone nor a value that was read',
  (steps) => {
    const stored = new StoredKeys();
    const model = new Map<string, StoredValue>();
    const laterChecks: (() => void)[] = [];
    for (const [index, [action, one]] of steps.entries()) {
      if (action === 'write') {
        const { createdIndex = index, version = 0 } = model.get(one) ?? {};
        const written = stored.write(one, `v${index}`, index);
        const expected = { value: `v${index}`, index, createdIndex, version: version + 1 };
        model.set(one, expected);
        laterChecks.push(() => expect(written).toEqual(expected));
      } else if (action === 'delete') {
        expect(stored.delete(one)).toBe(model.delete(one));
      } else {
        const [clone, entries] = [stored.clone(), new Map(model)];
        laterChecks.push(() => expect(new Map(clone.entries())).toEqual(entries));
      }
      expect(new Map(stored.entries())).toEqual(model);
      const [read, value] = [stored.get(one), model.get(one)];
      laterChecks.push(() => expect(read).toEqual(value));
    }
    for (const check of laterChecks) check();
  },
);

const linesOf = (keys: KeysView, first?: string) =>
  Array.from(
    keys.entries(first),
    ([one, { value }]) => `${one} ${bytesOf(value).toString().trimEnd()} ${value.length}`,
  );

/** Enough keys in one step to split and join pages, and to fill and empty slabs. */
const bulkStep = fc.record({
  action: fc.constantFrom('write', 'write', 'write', 'delete', 'delete', 'clone'),
  first: fc.nat(999),
  count: fc.constantFrom(1, 40, 400, 950),
  stride: fc.constantFrom(1, 999, 7),
  bytes: fc.constantFrom(8, 300, 1500, 4067, 5000),
});

test.prop([fc.array(bulkStep, { minLength: 8, maxLength: 12 })], { numRuns: runs(30) })(
  'the store and its clones keep their values while many keys of different sizes come and go',
  (steps) => {
    const stored = new StoredKeys();
    const model = new Map<string, { index: number; bytes: number }>();
    const expected = () =>
      Array.from(model, ([one, { index, bytes }]) => `${one} ${index} ${bytes}`).sort();
    const clones = new Map<KeysView, string[]>();
    let index = 0;
    for (const { action, first, count, stride, bytes } of steps) {
      if (action === 'clone') clones.set(stored.clone(), expected());
      for (let n = 0; n < count; n++) {
        const one = `ä${(first + n * stride) % 1000}`;
        if (action === 'write') {
          stored.write(one, String(++index).padEnd(bytes), index);
          model.set(one, { index, bytes });
        } else if (action === 'delete') {
          stored.delete(one);
          model.delete(one);
        }
      }
    }
    expect(linesOf(stored)).toEqual(expected());
    expect(linesOf(stored, 'ä55')).toEqual(expected().filter((line) => line >= 'ä55'));
    expect(stored.size).toBe(model.size);
    expect(stored.bytes).toBe(
      [...model].reduce((sum, [one, { bytes }]) => sum + Buffer.byteLength(one) + bytes, 0),
    );
    for (const [clone, lines] of clones) expect(linesOf(clone)).toEqual(lines);
  },
);

it.each([1, 600, 4071, 4072])(
  'a value of %i bytes that was read stays the same when its memory is free again',
  (bytes) => {
    const stored = new StoredKeys();
    const { value } = stored.write('a', Buffer.alloc(bytes, 0xff), 1);
    stored.delete('a');
    stored.write('b', Buffer.alloc(bytes, 0xee), 2);
    expect(bytesOf(value).toString('hex')).toBe('ff'.repeat(bytes));
  },
);

const KEYS = 10_000;

/** Writes keys that are spread over all slabs. */
function writeSpread(stored: StoredKeys, writes: number, stride = 7919): StoredKeys {
  for (let n = 0; n < writes; n++) stored.write(`k${(n * stride) % KEYS}`, 'v'.repeat(500), n);
  return stored;
}

it('memory is released when most keys of each slab are removed', () => {
  const stored = writeSpread(new StoredKeys(), KEYS, 1);
  for (let n = 0; n < KEYS; n++) if (n % 5 !== 0) stored.delete(`k${n}`);
  expect(stored.allocatedBytes / stored.bytes).toBeLessThan(1.4);
});

it('overwriting takes at most a sixth more memory, even if a clone is never dropped', () => {
  const stored = writeSpread(new StoredKeys(), KEYS, 1);
  const [before, clone] = [stored.allocatedBytes, stored.clone()];
  expect(writeSpread(stored, KEYS).allocatedBytes / before).toBeLessThan(7 / 6);
  expect(clone.get('k1')?.version).toBe(1);
});

function reusesMemory(stored: StoredKeys): boolean {
  const [first, second] = [1, 2].map((index) => {
    stored.delete('a');
    stored.write('a', '', index);
    return [...stored.records()][0]?.byteOffset;
  });
  return first === second;
}

it('free memory is used again when the last clone is closed, however often the others are', () => {
  const stored = new StoredKeys();
  const [first, last] = [stored.clone(), stored.clone()];
  first.close();
  first.close();
  expect(reusesMemory(stored)).toBe(false);
  last.close();
  expect(reusesMemory(stored)).toBe(true);
});

it('free memory is used again after a clone has been dropped without being closed', async () => {
  const stored = new StoredKeys();
  stored.clone();
  expect(reusesMemory(stored)).toBe(false);
  await vi.waitFor(() => {
    gc?.();
    expect(reusesMemory(stored)).toBe(true);
  }, 20_000);
});
