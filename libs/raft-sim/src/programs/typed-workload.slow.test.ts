import { randomUUID } from 'node:crypto';
import { Replicated } from '@quorate/typed';
import { machineOf } from '@quorate/typed/internals';
import { describe, expect, test, vi } from 'vitest';
import { rules } from '../oracles/rules.js';
import { simulate } from '../simulate.js';
import type { Workload } from '../workload/workload.js';
import { workloadOf } from './typed-workload.js';

const initial = { left: 0, orders: new Map<number, unknown>() };
type State = typeof initial;
type Take = (state: State, n: number) => unknown;
type Options = Parameters<typeof Replicated<State, Record<string, Take>>>[2];

const takeWhatIsLeft: Take = (state, n) => {
  state.orders.set(n, (state.left -= n));
  if (state.left < 0) throw new Error('sold out');
};

function stock(take: Take, options?: Options, created?: (instance: object) => void): Workload {
  const add = (state: State, n: number) => (state.left += n);
  class Stock extends Replicated(initial, { add, take }, options) {
    constructor() {
      super();
      created?.(this);
    }
  }
  return workloadOf(Stock, {
    command: (random) => (random.chance(0.3) ? ['add', 2] : ['take', random.integer([1, 5])]),
    invariant: ({ left }) => left >= 0,
  });
}

function run(workload: Workload | Workload[], durationMs = 8000) {
  return simulate({ seed: 3, durationMs, workload, storyLines: 100_000 });
}

const passed = { verdict: 'passed', violation: null };

describe('typed state in the simulator', () => {
  test('reports a broken invariant', async () => {
    const report = await run(stock((state, n) => (state.left -= n)));
    expect(report.violation?.rule).toEqual(rules.invariant);
  });

  test('passes with ids that the simulator does not control', async () => {
    const report = await run(
      stock(({ orders }, n) => void orders.set(n, randomUUID())),
      4000,
    );
    expect(report).toMatchObject(passed);
  });

  test('reports replicas whose states differ', async () => {
    let instances = 0;
    const differs = (instance: object) => {
      const machine = machineOf(instance);
      const apply = machine.apply.bind(machine);
      const extra = instances++;
      machine.apply = (command) => {
        Object.assign(machine.stored.root, { extra });
        return apply(command);
      };
    };
    const report = await run(stock(takeWhatIsLeft, {}, differs));
    expect(report.violation?.rule).toEqual(rules.sameState);
  });
});

describe('a workload that is built from that of workloadOf', () => {
  const own = stock(takeWhatIsLeft);
  const create = () => own.create();
  const command: Workload['command'] = (random, machine) => own.command(random, machine);

  test('gives the same run with wrapped fields, which are called', async () => {
    const wrapped = { create, command: vi.fn(command) };
    const report = await run(wrapped, 2000);
    expect(report).toMatchObject(passed);
    expect(report).toEqual(await run(own, 2000));
    expect(wrapped.command).toHaveBeenCalled();
  });

  test('fails with a message that names the right form if it has its own bytes or machine', async () => {
    const form = 'workloadOf(Class, { command, invariant })';
    const report = await run({ create, command: () => Uint8Array.of(1) }, 2000);
    expect(report.violation?.detail).toContain(form);
    await expect(run({ create: () => new Proxy(create(), {}), command })).rejects.toThrow(form);
  });
});

describe('clocks and random numbers in typed state', () => {
  const everything = () => [
    Date.now(),
    new Date(),
    Date(),
    performance.now(),
    Math.random(),
    crypto.randomUUID(),
    crypto.getRandomValues(new Uint32Array(1))[0],
  ];

  test('the seed repeats a run whose actions and migrations use them, also beside another run', async () => {
    const take: Take = ({ orders }, n) => [orders.set(n, everything()).get(0), orders.get(n)];
    const migrations = {
      1: {
        stopsOlderPrograms: false,
        migrate: ({ orders }: State) => void orders.set(0, everything()),
      },
    };
    const releases = [stock(take), stock(take, { migrations })];
    const [once, again] = await Promise.all([run(releases), run(releases)]);
    expect(once).toMatchObject(passed);
    expect(once.story.join()).toMatch(/returns \[\[\d+,"2030-01-01T/);
    expect(again).toEqual(once);
  });

  test('other code sees the real ones during the run and after it, also if an action throws', async () => {
    const globals = () =>
      [Date, performance, Math, crypto].map((one) => [one, Object.getOwnPropertyDescriptors(one)]);
    const before = globals();
    let [isOver, looks] = [false, 0];
    const running = run(stock(takeWhatIsLeft), 3000).finally(() => (isOver = true));
    const isRunning = () => !isOver;
    for (; isRunning(); looks++) {
      await new Promise((resolve) => process.nextTick(resolve));
      if (looks % 20 === 0) expect(globals()).toStrictEqual(before);
    }
    expect(await running).toMatchObject(passed);
    expect(looks).toBeGreaterThan(100);
    expect(globals()).toStrictEqual(before);
  });
});

describe('several releases in the simulator', () => {
  test('the nodes change between them one at a time, forwards and back, and end with the newest', async () => {
    const report = await run([stock(takeWhatIsLeft), stock(takeWhatIsLeft)], 15_000);
    expect(report).toMatchObject(passed);
    const changes = report.story.filter((line) => line.includes('gets release'));
    expect(changes.map((line) => line.at(-1)).join('')).toMatch(/^2+1+2[12]*$/);
    for (const id of ['n1', 'n2', 'n3']) {
      expect(changes.findLast((line) => line.includes(id))).toMatch(/2$/);
    }
  });

  test('a migration may stop older releases, whose invariant then no longer has to hold', async () => {
    const migrate = (state: State) => void (state.left = -1000);
    class Debts extends Replicated(
      initial,
      { borrow: (state) => --state.left },
      { migrations: { 1: { migrate, stopsOlderPrograms: true } } },
    ) {}
    const debts = workloadOf(Debts, { command: () => ['borrow'] });
    const report = await run([stock(takeWhatIsLeft), debts]);
    expect(report).toMatchObject(passed);
    expect(report.story.join()).toContain('older-program');
  });

  test('a migration that breaks the invariant is reported', async () => {
    const migrations = {
      1: { stopsOlderPrograms: false, migrate: (state: State) => void (state.left = -1000) },
    };
    const report = await run([stock(takeWhatIsLeft), stock(takeWhatIsLeft, { migrations })]);
    expect(report.violation?.rule).toEqual(rules.invariant);
  });

  test('a list that is empty, or mixes typed state with a state machine, is rejected', async () => {
    const machine = { create: () => ({ apply: () => 0 }), command: () => new Uint8Array() };
    await expect(run([])).rejects.toThrow('at least one');
    await expect(run([stock(takeWhatIsLeft), machine])).rejects.toThrow('all or none');
  });
});
