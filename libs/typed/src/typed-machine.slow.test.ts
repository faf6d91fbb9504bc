import { inspect, isDeepStrictEqual } from 'node:util';
import { fc, test } from '@quorate/test-kit/properties';
import * as toolkit from 'es-toolkit';
import _ from 'lodash';
import { expect, it } from 'vitest';
import type { Command } from '@quorate/raft';
import { plainCopy } from './values/plain-copy.js';
import { encode } from './values/value-codec.js';
import { encodeCall, resultOf } from './calls.js';
import { encodeCommand, splitIntoParts } from './commands.js';
import { machineOf, Replicated } from './replicated.js';
import { type BatchParts, runBatch } from './sending/batch.js';
import type { CallReply, Waiting } from './sending/waiting-calls.js';
import type { TypedMachine } from './typed-machine.js';
import { nextStep } from './upgrades/upgrader.js';

let lastIndex = 0;

function commandsOf(machine: TypedMachine, change: Uint8Array, from = 'a'): Command[] {
  const { version } = machine.history;
  return splitIntoParts(change).map(({ part, bytes }) => ({
    index: ++lastIndex,
    term: 1,
    data: encodeCommand({ from, type: 'change', version, needMs: 0, ...(part && { part }) }, bytes),
  }));
}

/** Runs the calls as one batch, and applies nothing. */
function runCalls(machine: TypedMachine, ...calls: [action: string, ...args: unknown[]][]) {
  const waiting = calls.map(([action, ...args]) => ({
    action,
    act: machine.definition.actions.get(action),
    call: encodeCall(action, args),
  }));
  const parts = { machine, clock: { now: () => 0 } } as BatchParts;
  const { replies, change } = runBatch(waiting as Waiting[], parts);
  return { replies: replies.map(([, reply]) => reply), commands: commandsOf(machine, change) };
}

function outcomeOf(reply: CallReply): unknown {
  if ('error' in reply) throw reply.error;
  return resultOf('', reply.answer);
}

function apply(machine: TypedMachine, action: string, ...args: unknown[]): unknown {
  const { replies, commands } = runCalls(machine, [action, ...args]);
  for (const command of commands) machine.apply(command);
  return outcomeOf(replies[0]!);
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
  lists: {} as Record<number, Item[]>,
  noNumber: NaN,
  date: new Date(0),
  bytes: new Uint8Array(4),
});
type State = ReturnType<typeof initial>;
const nameOf = (n: number) => ['b', 'a', '7', '2'][n]!;
const itemOf = (state: State, n: number) => state.list[n] ?? { n };
const copiers: (<T>(value: T) => T)[] = [
  (value) => _.cloneDeep(value),
  (value) => _.clone(value),
  toolkit.cloneDeep,
  plainCopy,
];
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
  (s) => [...s.map.keys(), ...s.set].forEach((key) => typeof key === 'object' && (key as Item).n++),
  (s, n) => s.map.set([undefined, s.noNumber, 5n, '1'][n], { n }).size,
  (s, n) => (s.lists[n] = s.lists[3 - n] ?? []).push(itemOf(s, n)),
  (s, n) => s.lists[n]?.shift(),
  (s, n) => s.date.setTime(n),
  (s, n) => s.bytes.fill(n, n),
  (s, n) => (s.map = copiers[n]!(s.map)).size,
  (s, n) => (s.set = copiers[n]!(s.set)).size,
  (s, n) => [_.isEqual(s.set, new Set([1, n])), toolkit.isEqual(new Set([1, n]), s.set)],
  (s, n) => isDeepStrictEqual(s.set, new Set([1, n])),
  (s) => [_.size(s.map), _.isEmpty(s.set), _.toArray(s.set), _.isPlainObject(s.fields)],
  (s, n) => _.merge(s.fields, { [nameOf(n)]: { n } }),
  (s, n) => _.remove(s.list, { n }),
  (s, n) => _.set((s.fields = {}), [nameOf(n), 'n'], n),
  (s) => inspect([s.list, s.map, s.set]),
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

const batches = fc.array(fc.array(fc.tuple(scripts, fc.boolean()), { minLength: 1, maxLength: 5 }));

test.prop([batches])(
  'a batch of actions works as on plain objects, also at a replica without the actions, and a failed action or a query changes nothing',
  (all) => {
    const [machine, model] = [machineOf(new Scripted()), initial()];
    let other = machineOf(new (Replicated(initial(), {}))());
    for (const batch of all) {
      machine.query((state) => run(state as State, batch[0]![0]));
      const calls = batch.map((args): [string, ...unknown[]] => ['run', ...args]);
      const { replies, commands } = runCalls(machine, ...calls);
      expectSame(stateOf(machine), model);
      for (const [position, [script, fails]] of batch.entries()) {
        if (fails) expect(() => outcomeOf(replies[position]!)).toThrow('on purpose');
        else expectSame(outcomeOf(replies[position]!), run(model, script));
      }
      other = restore(machineOf(new (Replicated({}, {}))()), other.snapshot());
      for (const replica of [machine, other]) {
        for (const command of commands) replica.apply(command);
        expectSame(stateOf(replica), model);
      }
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
  const [first] = commandsOf(old, nextStep(old));
  const replayed = machineOf(new Newer());
  for (const machine of [old, replayed]) machine.apply(first!);
  const restored = restore(machineOf(new Newer()), old.snapshot());
  expect([restored.needsInitial, stateOf(restored)]).toEqual([true, { a: 1, b: 3 }]);
  const [second] = commandsOf(replayed, nextStep(replayed));
  for (const machine of [old, replayed, restored]) {
    machine.apply(second!);
    expect([machine.needsInitial, stateOf(machine)]).toEqual([false, { a: 1, b: 3 }]);
  }
});

const Text = Replicated(
  { text: '' },
  {
    fill: (state, letter: string, n: number) => void (state.text = letter.repeat(n)),
    look: () => 1,
  },
);
const lengthOf = (machine: TypedMachine) => (stateOf(machine) as { text: string }).text.length;

it('a change or a result from an earlier version of the state is refused', () => {
  const machine = machineOf(new Text());
  const late = [runCalls(machine, ['fill', 'x', 2]), runCalls(machine, ['look'])];
  apply(machine, 'fill', 'y', 1);
  expect(late.map(({ commands }) => machine.apply(commands[0]!))).toEqual([false, false]);
  expect(stateOf(machine)).toEqual({ text: 'y' });
});

it('a large change takes effect with its last part, also after a snapshot between the parts', () => {
  const machine = machineOf(new Text());
  const [first, second, third] = runCalls(machine, ['fill', 'x', 3e6]).commands;
  machine.apply(first!);
  const chunks = machine.snapshot();
  const firstChunk = chunks.next().value as Uint8Array;
  machine.apply(second!);
  const restored = restore(machineOf(new Text()), [firstChunk, ...chunks]);
  expect([restored.apply(third!), restored.apply(second!), lengthOf(restored)]).toEqual([
    false,
    true,
    0,
  ]);
  expect([restored.apply(third!), lengthOf(restored)]).toEqual([true, 3e6]);
});

it('the parts of different changes are not mixed, and the next change removes them', () => {
  const machine = machineOf(new Text());
  const [one, other] = ['x', 'y'].map(
    (letter) => runCalls(machine, ['fill', letter, 2e6]).commands,
  );
  expect([machine.apply(one![0]!), machine.apply(other![1]!)]).toEqual([true, false]);
  apply(machine, 'fill', 'z', 1);
  expect([machine.history.parts.size, machine.apply(one![1]!)]).toEqual([0, false]);
});

it('a change beyond the limit fails its own call, and names the limit', () => {
  const machine = machineOf(new Text());
  const huge: [string, ...unknown[]] = ['fill', 'x', 129 * 2 ** 20];
  expect(runCalls(machine, ['look'], huge).replies).toEqual([{ answer: 1 }]);
  expect(() => apply(machine, ...huge)).toThrow('more than 128 MiB');
});

it('an object at the end of a very long path can be changed', () => {
  type Link = { next?: Link; n?: number };
  const lastOf = (state: Link) => {
    let link = state;
    while (link.next !== undefined) link = link.next;
    return link;
  };
  const grow = (state: Link) => {
    for (let link = state, n = 0; n < 20_000; n++) link = link.next = {};
  };
  const mark = (state: Link) => (lastOf(state).n = 7);
  const machine = machineOf(new (Replicated({}, { grow, mark }))());
  apply(machine, 'grow');
  apply(machine, 'mark');
  expect(machine.query((state) => lastOf(state as Link))).toEqual({ n: 7 });
});
