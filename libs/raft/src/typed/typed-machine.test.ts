import { expect, it } from 'vitest';
import { fc, test } from '../../../../vitest.properties.js';
import { encode } from '../values/tokens.js';
import { callsCommand, encodeCall, resultOf } from './commands.js';
import { machineOf, Replicated } from './replicated.js';
import type { TypedMachine } from './typed-machine.js';

function apply(machine: TypedMachine, action: string, ...args: unknown[]): unknown {
  const data = callsCommand([encodeCall(action, args)]);
  return resultOf(action, machine.apply({ index: 1, term: 1, data })[0]);
}

function restore(machine: TypedMachine, chunks: Iterable<Uint8Array>): TypedMachine {
  const restoration = machine.restore();
  for (const chunk of chunks) restoration.write(chunk);
  restoration.finish();
  return machine;
}

const stateOf = (machine: TypedMachine) => machine.query((state) => state);

type Item = { n: number };
const initial = () => ({
  // Fills the first chunk of a snapshot, so that the rest is read later.
  padding: 'x'.repeat(70_000),
  list: [{ n: 3 }, { n: 1 }, { n: 2 }],
  fields: { b: { n: 0 } } as Record<string, Item>,
  map: new Map<unknown, Item>([
    [1, { n: 1 }],
    [2, { n: 2 }],
  ]),
  set: new Set<unknown>([1, 2]),
  date: new Date(0),
  bytes: new Uint8Array(4),
});
type State = ReturnType<typeof initial>;
const nameOf = (n: number) => ['b', 'a', '7', '2'][n]!;
const itemOf = (state: State, n: number) => state.list[n] ?? { n };
const steps: ((state: State, n: number) => unknown)[] = [
  (s, n) => s.list.push({ n }, itemOf(s, n)),
  (s) => s.list.pop(),
  (s) => s.list.shift(),
  (s, n) => s.list.unshift({ n }, { n }),
  (s, n) => s.list.splice(n, 2, { n }),
  (s) => s.list.sort((a, b) => a.n - b.n),
  (s, n) => (s.list.length = Math.min(n, s.list.length)),
  (s, n) => (s.list = s.list.filter((item) => item.n !== n)),
  (s, n) => itemOf(s, n).n++,
  (s, n) => [s.list.indexOf(s.map.get(n)!), Object.keys(s.list), JSON.stringify(s.fields)],
  (s, n) => (s.fields[nameOf(n)] ??= itemOf(s, n)).n++,
  (s, n) => Reflect.deleteProperty(s.fields, nameOf(n)),
  (s) => (s.fields = { ...s.fields }),
  (s, n) => s.map.set(n, itemOf(s, n)).size,
  (s, n) => s.map.set(itemOf(s, n), { n }),
  (s, n) => [s.map.delete(n), s.map.delete(itemOf(s, n)), s.map.size, [...s.map.values()]],
  (s) => s.map.forEach((item) => item.n++),
  (s, n) => s.set.add(n).add(itemOf(s, n)),
  (s, n) => [s.set.delete(n), s.set.has(itemOf(s, n)), s.set.size],
  (s) => s.set.clear(),
  (s, n) => s.date.setTime(n),
  (s, n) => s.bytes.fill(n, n),
];
function run(state: State, script: [number, number][], fails = false) {
  const results = script.map(([step, n]) => steps[step]!(state, n));
  if (fails) throw new Error('on purpose');
  return results;
}
const Scripted = Replicated(initial(), { run });
const scripts = fc.array(fc.tuple(fc.nat(steps.length - 1), fc.nat(3)), {
  maxLength: 30,
  size: 'max',
});

/** Tokens also show the order of keys, and which objects are the same. */
function expectSame(actual: unknown, expected: unknown): void {
  expect(encode(actual, '')).toEqual(encode(expected, ''));
}

test.prop([fc.array(fc.tuple(scripts, fc.boolean()))])(
  'an action works as on plain objects, and a failed action or a query changes nothing',
  (actions) => {
    const [machine, model] = [machineOf(new Scripted()), initial()];
    for (const [script, fails] of actions) {
      machine.query((state) => run(state as State, script));
      if (fails) expect(() => apply(machine, 'run', script, true)).toThrow('on purpose');
      else expectSame(apply(machine, 'run', script), run(model, script));
      expectSame(stateOf(machine), model);
    }
  },
);

test.prop([scripts, fc.array(scripts)])(
  'a snapshot holds no action that follows its first chunk',
  (before, later) => {
    const machine = machineOf(new Scripted());
    apply(machine, 'run', before);
    const expected = stateOf(machine);
    const chunks = machine.snapshot();
    const first = chunks.next().value as Uint8Array;
    for (const script of later) apply(machine, 'run', script);
    expectSame(stateOf(restore(machineOf(new Scripted()), [first, ...chunks])), expected);
  },
);

it.each<[string, (state: State) => unknown]>([
  ["the state's n is a function", (s) => Object.assign(s.list[0]!, { n: () => 1 }).n()],
  ['result is an instance of RegExp', () => /a/],
  ['an array with a gap', (s) => void (s.list[1e9] = { n: 1 })],
  ['Use set() or add()', (s) => Object.assign(s.map, { a: 1 })],
  ['cannot be frozen', (s) => Object.freeze(s.fields)],
  ['cannot be async', () => Promise.reject(new Error('late'))],
])('an action fails as a whole with: %s', (message, mistake) => {
  const act = (state: State) => ((state.padding = ''), mistake(state));
  const machine = machineOf(new (Replicated(initial(), { act }))());
  expect(() => apply(machine, 'act')).toThrow(message);
  expectSame(stateOf(machine), initial());
});

it('objects that an action has kept cannot change the state later', () => {
  const kept = [{ n: 1 }];
  const act = (state: Item[]) => (state.push(kept[0]!), kept.push(state[0]!));
  const machine = machineOf(new (Replicated([{ n: 0 }], { act }))());
  apply(machine, 'act');
  for (const item of kept) item.n = 9;
  expect(stateOf(machine)).toEqual([{ n: 0 }, { n: 1 }]);
});

it.each(['__proto__', 'constructor', 'toString'])('%s is a key like any other', (key) => {
  const add = (state: Record<string, number>) => (state[key] = (state[key] ?? 0) + 1);
  const machine = machineOf(new (Replicated({}, { add }))());
  apply(machine, 'add');
  expect(apply(restore(machine, machine.snapshot()), 'add')).toBe(2);
});

it('a program with another initial state adds only its new fields, after a replay as after a snapshot', () => {
  const old = machineOf(new (Replicated({ a: 1 }, {}))());
  const Newer = Replicated({ a: 2, b: 3 }, {});
  const initialOf = ({ definition }: TypedMachine) => ({
    index: 1,
    term: 1,
    data: definition.initialCommand,
  });
  const replayed = machineOf(new Newer());
  for (const machine of [old, replayed]) machine.apply(initialOf(old));
  const restored = restore(machineOf(new Newer()), old.snapshot());
  expect([restored.needsInitial, stateOf(restored)]).toEqual([true, { a: 1, b: 3 }]);
  for (const machine of [old, replayed, restored]) {
    machine.apply(initialOf(replayed));
    expect([machine.needsInitial, stateOf(machine)]).toEqual([false, { a: 1, b: 3 }]);
  }
});
