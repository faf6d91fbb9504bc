/** What the parts of a state count towards the quota, in bytes. These numbers decide the results of commands, so a change needs a new feature. */
import { byteLengthOf, type KindName, kindOf } from '@quorate/raft/typed-support';
import { isObject } from '../calls.js';

/** The feature with which states count by `heap`. Until then they count by `first`. */
export const costsFeature = 'state-costs';

/** @param isKnown whether the item is an object that has another reference too */
type Cost = (parent: object, item: unknown, isKnown: boolean) => number;

/** Each includes the entry in `Parents`. costs.slow.test.ts compares them with the real heap. */
const emptyObject: Readonly<Record<KindName, number>> = {
  Object: 144,
  Array: 224,
  Map: 240,
  Set: 208,
  Date: 144,
  Uint8Array: 288,
  Buffer: 288,
};
const furtherReference = 128;

/** The cost of an item of an array or a Set, and of each key and each value of an object or a Map. */
export const costs = {
  first(_parent, item, isKnown) {
    if (!isObject(item)) return 16 + textCost(item);
    return isKnown ? 16 : 16 + 96 + byteLengthOf(item);
  },
  heap(parent, item, isKnown) {
    const place = Array.isArray(parent) ? 24 : 32;
    if (!isObject(item)) return place + textCost(item);
    if (isKnown) return place + furtherReference;
    return place + emptyObject[kindOf(item) ?? 'Object'] + byteLengthOf(item);
  },
} satisfies Record<string, Cost>;

export type Costs = keyof typeof costs;

/** Text on the heap takes up to two bytes for each UTF-16 unit. */
function textCost(item: unknown): number {
  if (typeof item === 'string') return 2 * item.length;
  return typeof item === 'bigint' ? item.toString(16).length : 0;
}
