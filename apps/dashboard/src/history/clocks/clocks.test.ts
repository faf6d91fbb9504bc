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
  'a node restarts': (world, _ms, machine) => world.restart(machine),
  'a link is congested': (world, ms, machine) => world.congest(machine, ms % 2_950, 12_000),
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

const episode = fc.record({
  calmMs: between(0, 2 * hour),
  at: fc.nat(2),
  change: fc.constantFrom('restart', 'reboot', null),
  lateMs: between(0, 2_950),
  congestedMs: between(20_000, 290_000),
});

test.prop(
  [
    fc.tuple(machine, machine, machine),
    between(-50, 50),
    fc.array(episode, { minLength: 1, maxLength: 4 }),
    fc.nat(),
  ],
  { numRuns: runs(4) },
)(
  "machines with equal wall clocks stay aligned under the browser's drift, restarts and passing congestion",
  (machines, driftPpm, episodes, seed) => {
    const equal = machines.map((one) => ({ ...one, errorMs: machines[0].errorMs }));
    const world = Object.assign(new Machines(equal, seed), { driftPpm }).run(8_000);
    for (const { calmMs, at, change, lateMs, congestedMs } of episodes) {
      world.run(calmMs, { reportEveryMs: 40_000 });
      if (change) world[change](world.machines[at]!);
      world.run(2_000).congest(world.machines[at]!, lateMs, congestedMs).run(250);
      const errors = world.machines.map((one) => world.eventsOf(one).slice(-40));
      const apart = errors[0]!.filter(({ errorMs }, n) =>
        errors.some((other) => Math.abs(other[n]!.errorMs - errorMs) > 10),
      );
      // A common correction reaches each machine with its next report, which may be late.
      expect(apart.length).toBeLessThanOrEqual(6);
    }
  },
);

test.each([
  [50, 'restart'],
  [50, 'reboot'],
  [-50, 'reboot'],
] as const)(
  'equal wall clocks stay aligned if the browser drifts by %i ppm around a %s',
  (driftPpm, change) => {
    const links = [2, 40, 80].map((linkMs) => ({ linkMs }));
    const world = Object.assign(new Machines(links), { driftPpm }).run(8_000);
    for (let minutes = 0; minutes < 60; minutes += 5) {
      if (minutes % 30 === 0) world[change](world.machines[0]!);
      const { lastErrors } = world.run(300_000, { reportEveryMs: 30_000 }).run(1_000);
      expect(Math.max(...lastErrors) - Math.min(...lastErrors)).toBeLessThan(10);
    }
  },
);

test('a difference that a round trip has proved outlasts congestion and restarts', () => {
  const world = new Machines([{}, { errorMs: 200 }]).run(8_000);
  for (const one of world.machines) world.restart(one).run(1_000).congest(one, 400, 60_000);
  const errors = world.eventsOf(world.machines[1]!).map(({ errorMs }) => Math.abs(errorMs));
  expect(Math.max(...errors)).toBeLessThan(jitterMs);
});

test('a difference of one second without a round trip is corrected after five minutes', () => {
  const world = new Machines([{}]).run(1_000);
  world.suspend(1_000, world.machines);
  world.machines[0]!.errorMs -= 1_000;
  expect(world.run(295_000).lastErrors).toEqual([-1_000]);
  expect(Math.abs(world.run(10_000).lastErrors[0]!)).toBeLessThan(20);
});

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

test.each([2_000, 4_000])(
  'a link that was steadily %i ms slow leaves no offset behind, and reorders nothing',
  (linkMs) => {
    const world = new Machines([{}]).run(1_000);
    const only = world.machines[0]!;
    only.linkMs = linkMs;
    world.run(10_000);
    only.linkMs = 2;
    world.run(3_000 + linkMs);
    const times = world.eventsOf(only).map(({ t }) => t);
    expect([...new Set(times)].sort((one, other) => one - other)).toEqual(times);
    expect(world.lastErrors).toEqual([0]);
  },
);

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
