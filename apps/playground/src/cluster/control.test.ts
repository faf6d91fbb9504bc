import { expect, test } from 'vitest';
import { replayed } from '../../test/replayed.js';
import { fault, request, visit } from '../../test/sample-runs.js';
import type { Setup } from './run.js';
import { Simulation } from './simulation.js';

/** A cluster that n1 leads. */
async function elected(setup: Partial<Setup> = {}) {
  const simulation = new Simulation({ seed: 1, ...setup });
  const { timeline, links } = simulation;
  await simulation.prepare();
  await simulation.begin();
  await simulation.runUntil(2_000);
  const machine = (id: string) => simulation.machine(id) ?? expect.unreachable();
  const status = (id: string) => machine(id).node?.status ?? expect.unreachable();
  const until = (holds: () => boolean) => simulation.runUntil(timeline.now + 5_000, holds);
  const runFor = (ms: number) => simulation.runUntil(timeline.now + ms);
  /** Writes a key, and runs until the entry is on its way to n2. */
  const sendEntry = async () => {
    void simulation.answer({ node: 'n1', method: 'PUT', path: '/kv/a', headers: {}, body: 'red' });
    const find = () =>
      links.messages.find(({ to, message }) => to === 'n2' && message.type === 'append-request');
    await until(() => find() !== undefined);
    return find() ?? expect.unreachable();
  };
  return { simulation, timeline, links, machine, status, until, runFor, sendEntry };
}

test('a message arrives at the announced time, even if its sender has crashed, and time stops there', async () => {
  const { timeline, machine, status, until, sendEntry } = await elected({ founders: 5 });
  const { lastIndex } = status('n2');
  const flight = await sendEntry();
  machine('n1').kill();
  await until(() => status('n2').lastIndex > lastIndex);
  expect(flight).toMatchObject({ arrivesAt: timeline.now, lostAt: null });
});

test.each(['dropped', 'filtered', 'cut off'])(
  'a message that is %s is listed as lost and never arrives',
  async (how) => {
    const { simulation, links, status, sendEntry } = await elected();
    const { lastIndex } = status('n2');
    const flight = await sendEntry();
    if (how === 'dropped') links.drop(flight.id);
    else if (how === 'filtered') simulation.loses = ({ to }) => to === 'n2';
    else simulation.partition([['n2']]);
    await simulation.runUntil(flight.arrivesAt + 1);
    expect(status('n2').lastIndex).toBe(lastIndex);
    expect(links.messages.filter(({ lostAt }) => lostAt !== null)).toContain(flight);
  },
);

test.each([0, 200, 3_000])('an election timer that is set to %i ms runs out then', async (ms) => {
  const { timeline, machine, status, until, runFor } = await elected({ silentCrashes: true });
  machine('n1').kill();
  machine('n3').kill();
  await runFor(20);
  machine('n2').setElectionTimer(ms);
  const due = timeline.now + ms;
  await until(() => status('n2').role !== 'follower');
  expect(timeline.now).toBeCloseTo(due, 1);
});

test('after a silent crash of the leader, a follower waits for its whole fixed timeout', async () => {
  const { timeline, machine, status, until, runFor } = await elected({ silentCrashes: true });
  machine('n2').electionTimeoutMs = 640;
  machine('n3').electionTimeoutMs = 900;
  await runFor(200);
  machine('n1').kill();
  await runFor(20);
  const { electionAt } = machine('n2');
  await until(() => status('n2').role !== 'follower');
  expect(status('n2').leaderContactMs).toBeCloseTo(640, 1);
  expect(electionAt).toBeCloseTo(timeline.now, 1);
});

test('a partition outlasts a restart of all nodes, and ends when it is healed', async () => {
  const { simulation, status, runFor } = await elected();
  simulation.partition([['n3']]);
  for (const machine of simulation.machines) {
    machine.kill();
    void machine.start();
  }
  await runFor(3_000);
  expect(status('n3').leader).toBeNull();
  simulation.heal();
  await runFor(1_000);
  expect(status('n3').leader).not.toBeNull();
});

test('a fault of the longest duration does not expire, but a shorter one does', async () => {
  const hourMs = 3_600_000;
  // Without other nodes and while n1 is paused, an hour has few events.
  const moment = visit(
    fault('n1', 'n2', { type: 'cut' }, hourMs),
    fault('n1', 'n3', { type: 'cut' }, 60_000),
    ...['n2/kill', 'n3/kill', 'n1/pause'].map((action) =>
      request(null, `POST /api/nodes/${action}`),
    ),
  );
  const { machines } = await replayed({ ...moment, until: 1.1 * hourMs }, hourMs);
  expect(machines[0]?.node?.status.faults).toMatchObject([{ peer: 'n2' }]);
});
