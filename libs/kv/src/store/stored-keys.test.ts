import { fc, test } from '../../../../vitest.properties.js';
import { compareKeys } from '@quorate/contract';
import { expect } from 'vitest';
import { StoredKeys, type StoredValue } from './stored-keys.js';

/** Characters on both sides of the range where the orders of UTF-8 and UTF-16 differ. */
const key = fc.string({ unit: fc.constantFrom('a', 'b', '\ud7ff', '\u{1f600}', '\uff5e') });

test.prop([fc.uniqueArray(key, { maxLength: 200 })])(
  'every key is found, and the keys are in the order of their UTF-8 bytes',
  (keys) => {
    const stored = new StoredKeys();
    for (const [index, one] of keys.entries()) {
      stored.set(one, { value: '', index, createdIndex: index, version: 1 });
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
