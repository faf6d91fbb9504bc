import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect, vi } from 'vitest';
import { Decoder, encode } from '../values/value-codec.js';
import { editsOf, noEdits } from '../changes/patch.js';
import { Workspace } from '../changes/workspace.js';
import { applyEdit, ownContents } from '../drafts/content.js';
import { Parents } from './parents.js';
import { StateSize } from './state-size.js';

function measured(root: object): StateSize {
  const size = new StateSize();
  size.count(root, noEdits, 'heap', () => true);
  return size;
}

function restored(root: object): StateSize {
  const size = new StateSize();
  const decoder = new Decoder([], size.decoded);
  decoder.write(encode([new Set(['beside the root']), root], ''));
  const content = decoder.finish() as [object, object];
  size.restored(content, content[1]);
  return size;
}

/** Refuses the change once, and then applies it. Returns the growth that was announced. */
function change<T extends object>(root: T, size: StateSize, actions: ((state: T) => unknown)[]) {
  const workspace = new Workspace(root);
  for (const act of actions) workspace.run((state) => act(state as T));
  const edits = editsOf(root, workspace.patch());
  const before = { ...size.bytes };
  let growth = 0;
  size.count(root, edits, 'heap', ({ net }) => ((growth = net), false));
  expect(size.bytes).toEqual(before);
  size.count(root, edits, 'heap', () => true);
  for (const [object, edit] of edits) applyEdit(ownContents, object, edit);
  return growth;
}

interface Knot {
  list: Knot[];
  map: Map<unknown, unknown>;
  set: Set<unknown>;
  link?: unknown;
}
const knot = (): Knot => ({ list: [], map: new Map(), set: new Set() });
const below = (from: Knot, way: number[]) =>
  way.reduce((at, turn) => at.list[turn % at.list.length] ?? at, from);
const scalars = ['text', 10n ** 30n, undefined, new Date(0), Buffer.alloc(100)];

const steps: ((one: Knot, other: Knot, n: number) => unknown)[] = [
  (one) => one.list.push(knot(), knot()),
  (one, other) => one.list.push({ ...knot(), list: [other, one] }),
  (one, other) => one.list.unshift(other),
  (one) => one.list.shift(),
  (one) => one.list.pop(),
  (one) => one.list.reverse(),
  (one, other) => (one.list = other.list),
  (one, other) => (one.list = one.list.filter((item) => item !== other)),
  (one, other, n) => one.list.splice(n, 2, other),
  (one, other, n) => (one.link = scalars[n] ?? other),
  (one) => delete one.link,
  (one, other, n) => one.map.set(n, other).set(other, scalars[n]),
  (one, other, n) => [one.map.delete(n), one.map.delete(other)],
  (one, other, n) => one.set.add(other).add(`item ${n}`),
  (one) => one.set.clear(),
];
const way = fc.array(fc.nat(3), { maxLength: 3 });
const step = fc.tuple(fc.nat(steps.length - 1), way, way, fc.nat(4));
const changes = fc.array(fc.array(step, { maxLength: 6 }), { minLength: 15, maxLength: 30 });

test.prop([changes], { numRuns: runs(20) })(
  'the size after changes is that of the same state in a snapshot, also with shared objects and cycles',
  (all) => {
    const root = { ...knot(), list: [knot(), knot()] };
    const size = measured(root);
    for (const script of all) {
      const before = size.bytes.heap;
      const actions = script.map(
        ([at, one, other, n]) =>
          (state: Knot) =>
            steps[at]!(below(state, one), below(state, other), n),
      );
      const growth = change(root, size, actions);
      const { bytes } = measured(root);
      expect([size.bytes, before + growth, restored(root).bytes]).toEqual([
        bytes,
        bytes.heap,
        bytes,
      ]);
    }
  },
);

test('the costs that decide the results of commands stay as they are', () => {
  const shared = { bytes: Buffer.alloc(1000) };
  const root = { a: [shared, shared, 'xyz', 255n], b: new Map([[1, new Set([new Date(0)])]]) };
  expect(measured(root).bytes).toEqual({ first: 1918, heap: 2950 });
});

test('removing an item of a large state looks at few objects, also if all refer to each other', () => {
  type Item = { previous: Item | null; all: Map<number, Item> };
  const root = { items: new Map<number, Item>(), last: null as Item | null };
  const size = measured(root);
  const append = (id: number) => (state: typeof root) => {
    const item = { previous: state.last, all: state.items };
    state.last = item;
    state.items.set(id, item);
  };
  change(
    root,
    size,
    Array.from({ length: 1000 }, (_, id) => append(id)),
  );
  const lookups = vi.spyOn(Parents.prototype, 'of');
  const growth = change(root, size, [
    ({ items }) => [(items.get(501)!.previous = items.get(499)!), items.delete(500)],
  ]);
  const count = lookups.mock.calls.length;
  lookups.mockRestore();
  expect(count).toBeLessThan(50);
  expect([growth < 0, size.bytes]).toEqual([true, measured(root).bytes]);
});
