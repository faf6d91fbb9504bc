import { inspect } from 'node:util';
import { fc, runs } from '@quorate/test-kit/properties';
import { expect, it } from 'vitest';
import { mayDiffer } from './differences.js';
import { ignoreWarnings, packageIn, presentFolder, releases } from './packages.js';

type Fields = Record<string, unknown>;
type State = Fields | unknown[] | Map<string, unknown> | Set<unknown>;

const initials: State[] = [
  {},
  { tea: 1 },
  { ok: true, removed: 3, doc: { tea: 2 } },
  [],
  [{ tea: 1 }],
  new Map(),
  new Map([['doc', {}]]),
  new Set(),
];

function valuesOf(state: State): unknown[] {
  return Symbol.iterator in state ? [...(state as Set<unknown>).values()] : Object.values(state);
}

function store<T>(state: State, value: T): T {
  if (Array.isArray(state)) state.push(value);
  else if (state instanceof Map) state.set('doc', value);
  else if (state instanceof Set) state.add(value);
  else state.doc = value;
  return value;
}

/** The object that the steps of an action use. */
const places = {
  root: (s) => (Symbol.iterator in s ? {} : s),
  stored: (s) => valuesOf(s).find((value) => typeof value === 'object') ?? {},
  newEmpty: (s) => store(s, {}),
  newFilled: (s) => store(s, { tea: 1 }),
  newInside: (s) => (store<Fields>(s, {}).inner ??= {}),
} satisfies Record<string, (state: State) => unknown>;

/** A name ends with `Key` if the step uses the word as a key. */
const steps = {
  setKey: (o, word) => (o[word] = 1),
  readKey: (o, word) => typeof o[word],
  findKey: (o, word) => word in o,
  deleteKey: (o, word) => Reflect.deleteProperty(o, word),
  countKey: (o, word) => (o[word] = Number(o[word] ?? 0) + 1),
  incrementKey: (o, word) => (o[word] = ++(o[word] as number) || 1),
  assignKey: (o, word) => Object.assign(o, { [word]: 2 }),
  storeNaN: (o) => (o.missing as number)++,
  storeWord: (o, word) => (o.word = word),
  storeValues: (o, word) =>
    (o.values = [new Map([[word, 1n]]), new Set([word]), new Date(0), undefined]),
  // oxlint-disable-next-line no-prototype-builtins
  callMethod: (o, word) => o.hasOwnProperty(word),
  hasOwn: (o, word) => Object.hasOwn(o, word),
  instanceOf: (o) => o instanceof Object,
  readClass: (o) => o.constructor === Object,
  readPrototype: (o) => Object.getPrototypeOf(o) === Object.prototype,
  walkPrototypes: (o) => Object.getPrototypeOf(Object.getPrototypeOf(o) ?? o) === null,
  toText: (o: unknown) => String(o),
  toJson: (o) => JSON.stringify(o),
  spread: (o) => ({ ...o }),
  loop(o) {
    const names = [];
    for (const name in o) names.push(name);
    return names;
  },
} satisfies Record<string, (object: Fields, word: string) => unknown>;

const results = {
  seen: (_, seen) => seen,
  state: (s) => s,
  count: (s) => ({ removed: valuesOf(s).length }),
  verdict: (s) => ({ ok: valuesOf(s).length > 3 }),
  report: (s, seen) => ({ ...(s as Fields), ok: false, seen }),
  list: (s, seen) => [...valuesOf(s), seen],
  set: (s, seen) => new Set([...valuesOf(s), seen]),
  map: (s, seen) => new Map<unknown, unknown>(s instanceof Map ? s : []).set('seen', seen),
} satisfies Record<string, (state: State, seen: unknown[]) => unknown>;

const nameIn = <T extends object>(all: T) => fc.constantFrom(...(Object.keys(all) as (keyof T)[]));
const anyAction = fc.record({
  place: nameIn(places),
  steps: fc.array(nameIn(steps), { maxLength: 3 }),
  result: nameIn(results),
  word: fc.constantFrom('tea', 'rum', '7', 'a constructor', 'constructor', 'valueOf', '__proto__'),
});
type Action = typeof anyAction extends fc.Arbitrary<infer T> ? T : never;

function act(state: State, action: Action): unknown {
  const object = places[action.place](state) as Fields;
  return results[action.result](
    state,
    action.steps.map((name) => steps[name](object, action.word)),
  );
}

async function start(folder: string, initial: State) {
  const { Replicated, replicate, inMemory } = packageIn(folder);
  const state = new (Replicated(initial, { act }))();
  const node = await replicate(state, { ...inMemory(), timeoutMs: 100_000 });
  return {
    // As text, which also shows the order of keys.
    run: async (action: Action) =>
      inspect([await state.act(action), await state.read((all) => all)], { depth: null }),
    close: () => node.close(),
  };
}

it.each(releases)(
  'an action that works in $version gives the same result and state',
  async ({ version, folder }) => {
    ignoreWarnings();
    let compared = 0;
    const property = fc.asyncProperty(
      fc.constantFrom(...initials),
      fc.array(anyAction, { minLength: 1 }),
      async (initial, actions) => {
        const [earlier, present] = [
          await start(folder, initial),
          await start(presentFolder, initial),
        ];
        try {
          for (const action of actions) {
            const facts = { ...action, version, isNew: action.place.startsWith('new') };
            if (mayDiffer(facts)) continue;
            // An action that fails changes nothing, so the two states stay equal.
            const expected = await earlier.run(action).catch(() => null);
            if (expected === null) continue;
            expect(await present.run(action)).toBe(expected);
            compared++;
          }
        } finally {
          await Promise.all([earlier.close(), present.close()]);
        }
      },
    );
    await fc.assert(property, { numRuns: runs(1000) });
    expect(compared).toBeGreaterThan(runs(1000));
  },
);
