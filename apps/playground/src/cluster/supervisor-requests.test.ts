import type { EventBatch } from '@quorate/contract';
import type { MachineCommand } from '@quorate/dashboard/backend';
import { expect, onTestFinished, test } from 'vitest';
import { NodeSocket } from './node-socket.js';
import { Server } from './server.js';
import { Simulation } from './simulation.js';
import { simulateGlobals } from './simulated-globals.js';

/** A cluster with a leader, one of its followers, and functions that disturb this follower. */
async function disturbed(seed = 1) {
  const simulation = new Simulation({ seed });
  await simulation.prepare();
  const server = new Server(simulation, () => undefined);
  const { machines, timeline } = simulation;
  for (const machine of machines) void machine.start();
  await simulation.runUntil(3_000);
  const leader = machines.find(({ node }) => node?.status.role === 'leader');
  const follower = machines.find((machine) => machine !== leader);
  if (!leader || !follower) throw new Error('no leader was elected');
  const ask = (node: string | null, method: string, path: string, body: string | null = null) =>
    void server.answer({ node, method, path, headers: {}, body });
  return {
    simulation,
    leader,
    follower,
    act: (act: MachineCommand | 'start' | 'wipe') =>
      ask(null, 'POST', `/api/nodes/${follower.id}/${act}`),
    write: (bytes: number) => ask(leader.id, 'PUT', '/kv/a', 'x'.repeat(bytes)),
    /** Runs the cluster for so long in its own time, not in real time. */
    runFor: (ms: number) => simulation.runUntil(timeline.now + ms),
    events: () => follower.node?.raft.eventsAfter(0).events.map(({ type }) => type) ?? [],
  };
}

test('a node that loses its disk returns empty, copies the log and becomes a voter again', async () => {
  const { leader, follower, act, write, runFor } = await disturbed();
  write(10);
  await runFor(500);
  const before = follower.node?.raft.status.incarnation;
  act('lose-disk');
  await runFor(4_000);
  const status = follower.node?.raft.status;
  expect(status?.incarnation).not.toBe(before);
  expect(status?.lastIndex).toBe(leader.node?.raft.status.lastIndex);
  expect(status?.configuration.members.find(({ id }) => id === follower.id)?.role).toBe('voter');
});

test('only a stopped node is wiped, and the list of processes says which disks hold data', async () => {
  const { leader, follower, act, runFor } = await disturbed();
  const { clusterId } = leader.node!.status;
  act('wipe');
  await runFor(100);
  expect(follower.describe()).toMatchObject({ state: 'running', clusterId });
  act('power-cut');
  await runFor(10);
  expect(follower.describe()).toMatchObject({ state: 'exited', clusterId, wipedAt: undefined });
  act('wipe');
  await runFor(10);
  expect(follower.describe()).toMatchObject({
    clusterId: null,
    wipedAt: expect.any(Number) as number,
  });
});

test('a node whose power is cut in a long write removes the incomplete part at its next start', async () => {
  for (let seed = 1; seed <= 10; seed++) {
    const { leader, follower, act, write, runFor, events } = await disturbed(seed);
    act('torn-write');
    write(2_000);
    await runFor(500);
    expect(follower.describe()).toMatchObject({ state: 'exited', exitSignal: 'power cut' });
    act('start');
    await runFor(1_000);
    expect(follower.node?.status.lastIndex).toBe(leader.node?.status.lastIndex);
    // Chance decides how much of a write reaches the disk.
    if (events().includes('torn-write-cut')) return;
  }
  expect.fail('no write was incomplete');
});

test('a node whose power is cut keeps the writes that it has acknowledged', async () => {
  const { follower, act, write, runFor } = await disturbed();
  write(10);
  await runFor(500);
  const before = follower.node?.status.durableIndex ?? Infinity;
  act('power-cut');
  act('start');
  await runFor(100);
  expect(follower.node?.status.lastIndex).toBeGreaterThanOrEqual(before);
});

test('a clock that jumps does not disturb the leader', async () => {
  const { leader, act, runFor } = await disturbed();
  const term = leader.node?.status.term;
  act('clock-ahead');
  await runFor(2_000);
  expect(leader.node?.status).toMatchObject({ role: 'leader', term });
});

test('a clock stays fast after a restart, and the page still gets the true times of events', async () => {
  const { simulation, follower, act, runFor } = await disturbed();
  onTestFinished(simulateGlobals(simulation));
  act('clock-fast');
  act('power-cut');
  act('start');
  await runFor(5_000);
  const { node } = follower;
  if (node === null) throw new Error('the node is down');
  void node.raft.snapshot();
  const begun = simulation.timeline.now;
  await runFor(500);
  const ownTime = node.raft.eventsAfter(0).events.at(-1)?.at;
  expect(ownTime).toBeGreaterThan(begun + 900);
  let shown = 0;
  const socket = new NodeSocket(node, (name, message) => {
    if (name === 'events') shown = (message as EventBatch).events.at(-1)?.at ?? 0;
  });
  socket.heard('resume', { run: null, seq: 0 });
  socket.update();
  expect(shown).toBeGreaterThan(begun - 1);
  expect(shown).toBeLessThanOrEqual(simulation.timeline.now + 1);
});

test('the same faults at the same times lead to the same events, so a link repeats them', async () => {
  const run = async () => {
    const { simulation, act, write, runFor } = await disturbed(4);
    for (const one of ['clock-slow', 'torn-write', 'start', 'lose-disk', 'power-cut'] as const) {
      act(one);
      write(2_000);
      await runFor(700);
    }
    return simulation.machines.map(({ node }) =>
      node?.raft.eventsAfter(0).events.map((event) => ({ ...event, time: null })),
    );
  };
  const first = await run();
  expect(first.flat().length).toBeGreaterThan(20);
  expect(await run()).toEqual(first);
});
