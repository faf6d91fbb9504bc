import { describe, expect, it } from 'vitest';
import type { ClusterRequest } from '../protocol.js';
import { Server } from './server.js';
import { Simulation } from './simulation.js';

/** A cluster that has elected its leader, and a function that sends it a request and waits for the answer. */
async function runningCluster(seed = 1) {
  const simulation = new Simulation({ seed });
  await simulation.prepare();
  const server = new Server(simulation, () => undefined);
  for (const machine of simulation.machines) void machine.start();
  await simulation.runUntil(3_000);
  const leader = simulation.machines.find(({ node }) => node?.status.role === 'leader')?.id ?? '';
  const ask = async (method: string, path: string, more: Partial<ClusterRequest> = {}) => {
    const request = { node: leader, method, path, headers: {}, body: null, ...more };
    let answer: { status: number; body: string } | null | undefined;
    void server.answer(request).then((given) => {
      answer = given && { status: given.status, body: String(given.body) };
    });
    while (answer === undefined) await simulation.runUntil(simulation.timeline.now + 10);
    return answer;
  };
  return { simulation, server, leader, ask };
}

/** All events of all nodes, with their times. */
function eventsOf({ machines }: Simulation): string[] {
  return machines.flatMap(({ id, node }) =>
    (node?.raft.eventsAfter(0).events ?? []).map((event) =>
      JSON.stringify({ ...event, node: id, time: null }),
    ),
  );
}

it('three machines found a cluster and elect a leader', async () => {
  const { simulation } = await runningCluster();
  const roles = simulation.machines.map(({ node }) => node?.status.role);
  expect(roles.toSorted()).toEqual(['follower', 'follower', 'leader']);
});

it('the same seed and the same requests lead to the same events at the same times', async () => {
  const run = async (seed: number) => {
    const { simulation, leader, ask } = await runningCluster(seed);
    await ask('PUT', '/kv/colour', { body: 'blue' });
    await ask('POST', `/api/nodes/${leader}/kill`, { node: null });
    await simulation.runUntil(6_000);
    return eventsOf(simulation);
  };
  const first = await run(5);
  expect(first.length).toBeGreaterThan(20);
  expect(await run(5)).toEqual(first);
  expect(await run(6)).not.toEqual(first);
});

it('a request ends without an answer when its node is killed', async () => {
  const { simulation, server, leader: node } = await runningCluster();
  const answer = server.answer({ node, method: 'PUT', path: '/kv/a', headers: {}, body: 'red' });
  await simulation.runUntil(simulation.timeline.now + 1);
  simulation.machine(node)?.kill();
  server.update();
  expect(await answer).toBeNull();
});

describe('a page can', () => {
  it('write, read and list keys, and learns why a write was refused', async () => {
    const { ask } = await runningCluster();
    expect(await ask('PUT', '/kv/a%2Fb', { body: 'blue' })).toMatchObject({ status: 200 });
    expect(await ask('GET', '/kv/a%2Fb')).toEqual({ status: 200, body: 'blue' });
    const tree = await ask('GET', '/kv?limit=10&delimiter=%2F');
    expect(tree?.body).toContain('"a/"');
    const refused = await ask('PUT', '/kv/a%2Fb', { headers: { 'if-none-match': '*' }, body: 'x' });
    expect(refused).toMatchObject({ status: 412 });
  });

  it('start a node and add it to the cluster', async () => {
    const { simulation, ask } = await runningCluster();
    const added = await ask('POST', '/api/nodes', { node: null, body: '{}' });
    expect(added).toMatchObject({ status: 201 });
    const address = 'localhost:9003';
    const probed = await ask('POST', '/probe', { body: JSON.stringify({ address }) });
    expect(JSON.parse(probed?.body ?? '')).toMatchObject({ id: 'n4', clusterId: null });
    const changes = [{ type: 'add', id: 'n4', address }];
    expect(
      await ask('POST', '/members/changes', { body: JSON.stringify({ changes }) }),
    ).toMatchObject({ status: 200 });
    await simulation.runUntil(simulation.timeline.now + 2_000);
    const member = simulation.machines[3]?.node?.status.members.find(({ id }) => id === 'n4');
    expect(member?.role).toBe('voter');
  });

  it('stop a node and start it again with its data', async () => {
    const { simulation, ask } = await runningCluster();
    await ask('PUT', '/kv/a', { body: 'kept' });
    const [node] = simulation.machines;
    await ask('POST', `/api/nodes/${node?.id}/restart`, { node: null });
    await simulation.runUntil(simulation.timeline.now + 1_000);
    const reading = { node: node?.id ?? '' };
    expect(await ask('GET', '/kv/a?consistency=local', reading)).toMatchObject({ body: 'kept' });
  });

  it('wait for a paused node, and is told when it has waited too long', async () => {
    const { simulation, leader, ask } = await runningCluster();
    await ask('POST', `/api/nodes/${leader}/pause`, { node: null });
    const before = simulation.timeline.now;
    expect(await ask('GET', '/kv/a')).toBeNull();
    expect(simulation.timeline.now - before).toBeGreaterThanOrEqual(10_000);
  });
});

it('until the cluster exists, each node reports what it waits for, so that the page asks for no bootstrap', async () => {
  const simulation = new Simulation({ seed: 1 });
  await simulation.prepare();
  await simulation.begin();
  expect(simulation.machines.at(-1)?.node?.status).toMatchObject({
    members: [],
    awaited: expect.any(String) as string,
  });
});
