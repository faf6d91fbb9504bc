import { shapeOf } from '@quorate/test-kit';
import { isDeep, seededRandom } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { decode, encode, type Token } from '../values/value-codec.js';
import { noEdits } from '../changes/patch.js';
import { StateSize } from './state-size.js';

function heapBytes(): number {
  // The second collection frees the byte arrays that the first has found.
  for (let time = 0; time < 2; time++) globalThis.gc!();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** As a member gets it. */
function measured(text: Buffer) {
  const [root, size] = [decode(JSON.parse(text.toString()) as Token[]), new StateSize()];
  size.count(root as object, noEdits, 'heap', () => true);
  return size;
}

function textOf(make: () => unknown, count: number): Buffer {
  return Buffer.from(JSON.stringify(encode(Array.from({ length: count }, make), 'state')));
}

const random = seededRandom();
const shapes = [
  { name: 'a number as a name', make: () => ({ 231: 1 }) },
  { name: 'a name of its own', make: () => ({ [`n${Math.floor(random() * 1e9)}`]: 0.5 }) },
  { name: 'a number of its own', make: () => ({ [Math.floor(random() * 1e6)]: 1 }) },
  { name: 'an empty Map and Set', make: () => [new Map(), new Set()] },
  { name: 'few bytes', make: () => new Uint8Array(4) },
  ...Array.from({ length: isDeep ? 216 : 3 }, (_, seed) => shapeOf(seed)),
].map(({ name, make }) => [name, make] as const);

test.each(shapes)('the heap takes at most 1.75 times the count of a state: %s', (_name, make) => {
  // A reading of the heap can be off by 256 KiB, which must be small beside the state.
  const count = Math.ceil((8_000_000 * 10) / measured(textOf(make, 10)).bytes.heap);
  const text = textOf(make, count);
  const before = heapBytes();
  const size = measured(text);
  const bytes = heapBytes() - before;
  // Keeps the text alive, so that its collection hides no memory of the state.
  expect(text.length).toBeGreaterThan(0);
  expect(bytes / size.bytes.heap).toBeLessThan(1.75);
});
