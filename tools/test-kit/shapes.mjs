/** Values of many shapes, for tests of the memory that typed state takes. */

const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const shared = { name: 'shared' };

/** Each gets a function that draws a whole number below its argument. */
const leaves = {
  'small number': (draw) => draw(100),
  fraction: (draw) => draw(1e9) + 0.5,
  bigint: (draw) => BigInt(draw(1000)),
  'short text': (draw) => draw(1e6).toString(36),
  'wide text': (draw) => `${'界'.repeat(40)}${draw(1e9)}`,
  date: (draw) => new Date(draw(1e9)),
  'few bytes': () => new Uint8Array(4),
  buffer: () => Buffer.alloc(100),
  'empty object': () => ({}),
  'empty Map': () => new Map(),
  'empty Set': () => new Set(),
  'shared object': () => shared,
};

const fields = (nameOf) => (items, draw) =>
  Object.fromEntries(items.map((item, at) => [nameOf(at, draw), item]));

const containers = {
  array: (items) => items,
  Set: (items) => new Set(items),
  Map: (items, draw) => new Map(items.map((item) => [draw(1e9), item])),
  record: fields((at) => `f${at}`),
  'object with some of 50 names': fields((_, draw) => `n${draw(50)}`),
  'object with its own names': fields((_, draw) => `n${draw(1e9)}`),
  'object with small numbers as names': fields((_, draw) => draw(1000)),
  'object with positions as names': fields((at) => at),
  'array with each item twice': (items) => [...items, ...items],
};

/** These sizes make arrays and hash tables grow. */
const sizes = [1, 2, 5, 9, 17, 33];

/**
 * The shape for a seed, and a function that makes a new value of it. Consecutive seeds use each container and each leaf.
 * @param {number} seed
 */
export function shapeOf(seed) {
  let state = seed;
  const draw = (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
  const pick = (all, at) => Object.entries(all)[at % Object.keys(all).length];
  const [container, fill] = pick(containers, seed);
  const [leaf, makeLeaf] = pick(leaves, seed + Math.floor(seed / 36));
  draw(1);
  const size = sizes[draw(sizes.length * 1000) % sizes.length];
  return {
    name: `${container} with ${size} × ${leaf}`,
    make: () =>
      fill(
        times(size, () => makeLeaf(draw)),
        draw,
      ),
  };
}
