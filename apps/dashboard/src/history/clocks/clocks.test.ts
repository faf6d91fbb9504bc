import { fc, runs, test } from '@quorate/test-kit/properties';
import { assert, expect } from 'vitest';
import { jitterMs, type Machine, Machines } from '../../../test/machines.js';
import { readRecording } from '../recording/read-recording.js';
import { writeRecording } from '../recording/write-recording.js';
import { maxCorrections } from './clocks.js';

const hour = 3_600_000;
const toleranceMs = 25;
const between = (min: number, max: number) => fc.integer({ min, max });

const faults = {
  'the page is busy': (world, ms) => world.run(ms % 8_000, { isBusy: true }),
  'a node is paused': (world, ms, machine) => world.run(ms % 8_000, { paused: machine }),
  'the browser sleeps': (world, ms) => world.sleep(ms, []),
  'both sleep': (world, ms, machine) => world.sleep(ms, [machine]),
  'a machine sleeps': (world, ms, machine) => world.suspend(ms, [machine]),
  'a wall clock is set forward': (_world, ms, machine) => (machine.errorMs += ms),
  'a wall clock is set back': (_world, ms, machine) => (machine.errorMs -= ms),
  "the browser's clock is set forward": (world, ms) => world.setBrowserClock(ms),
} satisfies Record<string, (world: Machines, ms: number, machine: Machine) => unknown>;

const machine = fc.record({
  errorMs: fc.oneof(fc.constant(0), between(-600, 600), between(-hour, hour)),
  linkMs: between(0, 80),
});
const fault = fc.tuple(
  fc.constantFrom(...(Object.keys(faults) as (keyof typeof faults)[])),
  fc.oneof(between(1_000, 8_000), between(1_000, hour)),
  fc.nat(2),
);

test.prop([fc.tuple(machine, machine, machine), fc.array(fault, { maxLength: 5 }), fc.nat()], {
  numRuns: runs(30),
})(
  "under clock errors, delays and sleeps, events keep their order: exactly on one machine, and within the link's delay between machines",
  (machines, happening, seed) => {
    const world = new Machines(machines, seed).run(1_000);
    for (const [name, ms, at] of happening) {
      faults[name](world, ms, world.machines[at]!);
      world.run(2_000);
    }
    for (const one of world.machines) {
      let before = -Infinity;
      for (const { t, errorMs, run, event } of world.eventsOf(one)) {
        assert(t > before, 'the order on one machine');
        assert(
          Math.abs(errorMs) <= one.linkMs + jitterMs + toleranceMs,
          `an event is off by ${errorMs} ms`,
        );
        assert(world.history.clocks.timeOf(run, event.at) === t, 'a stored time has changed');
        before = t;
      }
    }
  },
);

test.each([0, 30, -30, 60_000, -60_000])(
  'machines with equal wall clocks stay exactly aligned if the browser is %i ms off',
  (errorMs) => {
    const world = new Machines([2, 40, 120].map((linkMs) => ({ errorMs, linkMs }))).run(8_000);
    expect(new Set(world.lastErrors).size).toBe(1);
  },
);

test('a busy page and a paused node cause no correction', () => {
  const world = new Machines([{}]).run(5_000, { isBusy: true });
  for (let round = 0; round < 3; round++) world.run(3_000, { isBusy: true });
  world.run(5_000, { paused: world.machines[0]! }).run(5_000);
  expect(world.history.clocks.known.corrections).toEqual({});
  expect(world.lastErrors).toEqual([0]);
});

test('a link that was steadily slow leaves no offset behind, and reorders nothing', () => {
  const world = new Machines([{}]).run(1_000);
  const only = world.machines[0]!;
  only.linkMs = 2_000;
  world.run(10_000);
  only.linkMs = 2;
  world.run(5_000);
  const times = world.eventsOf(only).map(({ t }) => t);
  expect([...new Set(times)].sort((one, other) => one - other)).toEqual(times);
  expect(world.lastErrors).toEqual([0]);
});

test('a machine whose clocks have both stood still is aligned again without a reconnection', () => {
  const world = new Machines([{}]).run(1_000);
  world.suspend(20_000, world.machines);
  world.machines[0]!.errorMs -= 20_000;
  expect(Math.abs(world.run(7_000).lastErrors[0]!)).toBeLessThan(20);
});

test('an event from before a sleep has its true time on a page that was opened afterwards', () => {
  const { history } = new Machines([{}]).run(1_000);
  const { run, at, time } = history.of('m0a').frames.first!.frame;
  expect(history.clocks.dateOf(run, { at: at - 9, time: time - hour })).toBe(time - hour);
});

test('only the latest corrections are kept', () => {
  const world = new Machines([{}]).run(250);
  for (let count = 0; count < maxCorrections + 9; count++) {
    world.sleep(hour, world.machines).run(250);
  }
  expect(world.history.clocks.known.corrections?.m0).toHaveLength(maxCorrections);
  expect(world.lastErrors).toEqual([0]);
});

test('a recording that spans a correction keeps version 1, and has the times that the page showed', async () => {
  const world = new Machines([{ errorMs: 5_000 }]).run(1_000);
  const { history } = world.sleep(hour, world.machines).run(1_000);
  const options = { span: history.span!, redacted: false, product: '', madeAt: 0 };
  const opened = await readRecording(await new Response(writeRecording(history, options)).blob());
  expect(opened.header.version).toBe(1);
  expect(opened.header.clocks.offsets.m0).toBeTypeOf('number');
  for (const { t, run, event } of world.eventsOf(world.machines[0]!)) {
    expect(opened.history.clocks.timeOf(run, event.at)).toBe(t);
  }
});
