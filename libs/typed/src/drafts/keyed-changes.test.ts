import { fc, test } from '@quorate/test-kit/properties';
import { expect, onTestFinished, vi } from 'vitest';
import { Workspace } from '../changes/workspace.js';

type Collection = Map<number, number> | Set<number>;

const count = 300;
const numbers = Array.from({ length: 2 * count }, (_, i) => i);
const kinds: [string, () => Collection][] = [
  ['Map', () => new Map(numbers.entries())],
  ['Set', () => new Set(numbers)],
];

function workspaceOf<T extends object>(root: T) {
  const workspace = new Workspace(root);
  return <R>(action: (state: T) => R) => workspace.run((state) => action(state as T)).result;
}

/** Each key that an iteration passes is looked up among the removed ones. */
function lookupsOf(work: () => void): number {
  const has = vi.spyOn(Set.prototype, 'has');
  onTestFinished(() => has.mockRestore());
  work();
  const { length } = has.mock.calls;
  has.mockRestore();
  return length;
}

function evict(collection: Collection, pinned?: number): void {
  for (const key of collection.keys()) if (key !== pinned) return void collection.delete(key);
}

test.each(kinds)('evicting the oldest entries of a %s takes linear work', (_, create) => {
  for (const pinned of [undefined, 0]) {
    const inOneAction = workspaceOf(create());
    const inOneBatch = workspaceOf(create());
    const lookups = [
      lookupsOf(() =>
        inOneAction((all) => {
          while (all.size > count) evict(all, pinned);
        }),
      ),
      lookupsOf(() => {
        for (let i = 0; i < count; i++) inOneBatch((all) => evict(all, pinned));
      }),
    ];
    expect(Math.max(...lookups)).toBeLessThan(30 * count);
    const left = pinned === undefined ? numbers.slice(count) : [0, ...numbers.slice(count + 1)];
    for (const run of [inOneAction, inOneBatch]) {
      expect(run((all) => [...all.keys()])).toEqual(left);
    }
  }
});

const anyStep = fc.tuple(fc.constantFrom('delete', 'set', 'start', 'next', 'next'), fc.nat(7));

test.prop([fc.array(fc.array(anyStep, { size: 'medium' }), { maxLength: 3 })])(
  'open iterators of a Map see the changes between their steps, as those of a real Map do',
  (actions) => {
    const create = () => new Map(numbers.slice(0, 6).entries());
    const [real, run] = [create(), workspaceOf(create())];
    for (const steps of actions) {
      const act = (map: Map<number, number>) => {
        const open = [map.keys(), map.keys()];
        const seen = steps.map(([step, key]) => {
          if (step === 'delete') return map.delete(key);
          if (step === 'set') return map.set(key, -key).size;
          if (step === 'start') open[key % 2] = map.keys();
          return open[key % 2]!.next().value;
        });
        return [seen, [...map]];
      };
      expect(run(act)).toEqual(act(real));
    }
  },
);
