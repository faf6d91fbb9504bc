import { expect } from 'vitest';
import { fc, test } from '@quorate/test-kit/properties';
import { PrefixTree } from './prefix-tree.js';

const text = fc.string({ unit: fc.constantFrom('a', 'b', '😀', '😁'), maxLength: 5 });

test.prop([fc.uniqueArray(text, { maxLength: 30, size: 'max' }), fc.array(text)])(
  'finds exactly the prefixes of a key, from the shortest to the longest',
  (prefixes, keys) => {
    const tree = new PrefixTree<string>();
    for (const prefix of prefixes) tree.set(prefix, prefix);
    for (const key of [...keys, ...prefixes]) {
      expect(tree.covering(key)).toEqual(prefixes.filter((one) => key.startsWith(one)).sort());
    }
  },
);
