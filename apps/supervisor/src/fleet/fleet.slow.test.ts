import { existsSync, mkdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { configuration, fakeFleet, startAll } from '../../test/fixtures.js';
import { listen } from '../../test/held-port.js';

it('starts each node with its own settings, and records its pid', async () => {
  const { fleet, data } = await fakeFleet(2);
  await startAll(fleet);
  const [n1, n2] = fleet.list();
  expect(n2).toMatchObject({ id: 'n2', state: 'running', httpPort: n1!.httpPort + 1 });
  expect(existsSync(data.volumeOf('n2'))).toBe(true);
  await eventually(() => {
    expect(fleet.list()[0]!.log.join()).toContain('http://localhost:1,http://127.0.0.1:1');
  });

  const recorded = () =>
    JSON.parse(readFileSync(join(data.path, 'processes.json'), 'utf8')) as {
      nodes: { id: string; pid: number }[];
    };
  expect(recorded().nodes.map(({ pid }) => pid)).toEqual(fleet.nodes.map(({ pid }) => pid));
  await fleet.perform('n1', 'kill');
  expect(recorded().nodes.map(({ id }) => id)).toEqual(['n2']);
});

it('adds a blank node on the next ports, and stores it for the next start', async () => {
  const { fleet, data } = await fakeFleet(1);
  const added = await fleet.add();
  expect(added).toMatchObject({ id: 'n2', state: 'running' });
  expect(data.load().map(({ id, toJoin }) => [id, toJoin])).toEqual([
    ['n1', true],
    ['n2', false],
  ]);
  expect((await fleet.add('berlin')).id).toBe('berlin');
  await expect(fleet.add('berlin')).rejects.toThrow("There is a node 'berlin' already");
});

it.each([
  ['a node to join takes the id of a deleted member on its own port', true, 1, 'n2'],
  ['a node to join skips the id of a member on another port', true, 100, 'n3'],
  ['a blank node skips the id of a deleted member', false, 1, 'n3'],
])('%s', async (_name, toJoin, portOffset, id) => {
  const { fleet } = await fakeFleet(1);
  const status = configuration(1, ['n1', 'n2']);
  status.members[1]!.address = `127.0.0.1:${fleet.list()[0]!.raftPort + portOffset}`;
  fleet.setConfiguration(status);
  expect((await fleet.add(undefined, { toJoin })).id).toBe(id);
});

it('assigns different ports to nodes that are added at the same time', async () => {
  const { fleet } = await fakeFleet(1);
  await Promise.all([fleet.add(), fleet.add()]);
  expect(new Set(fleet.list().map(({ httpPort }) => httpPort))).toHaveLength(3);
});

it('skips ports that another program uses', async () => {
  const { fleet } = await fakeFleet(1);
  const taken = await listen(fleet.list()[0]!.httpPort + 1);
  const added = await fleet.add();
  expect(added.id).toBe('n3');
  taken.server.close();
});

it('wipes a node only while it is stopped', async () => {
  const { fleet, data } = await fakeFleet(1);
  for (const action of ['start', 'pause'] as const) {
    const { pid, state } = await fleet.perform('n1', action);
    await expect(fleet.perform('n1', 'wipe')).rejects.toThrow(`n1 is ${state}: stop it first`);
    expect(fleet.list()).toMatchObject([{ pid, state }]);
    expect(existsSync(data.volumeOf('n1'))).toBe(true);
  }
  await fleet.perform('n1', 'kill');
  expect((await fleet.perform('n1', 'wipe')).wipedAt).toBeGreaterThan(0);
  expect(existsSync(data.volumeOf('n1'))).toBe(false);
});

it('lists a later node and a member that was joined by hand among the initial members, so that a wiped first node does not bootstrap alone', async () => {
  const { fleet } = await fakeFleet(1);
  await fleet.add();
  fleet.setConfiguration(configuration(1, ['n1', 'guest']));
  await fleet.perform('n1', 'start');
  await eventually(async () => {
    expect((await fleet.nodes[0]!.client.status())?.members).toMatchObject([
      { id: 'n1' },
      { id: 'guest' },
      { id: 'n2' },
    ]);
  });
});

it('reports a node that ended unexpectedly, and does not restart it', async () => {
  const { fleet, crashes } = await fakeFleet(2);
  await startAll(fleet);
  process.kill(fleet.nodes[0]!.pid!, 'SIGKILL');
  await eventually(() => expect(crashes).toEqual(['n1']));
  expect(fleet.list()[0]).toMatchObject({ state: 'exited', exitSignal: 'SIGKILL' });
  await fleet.perform('n2', 'kill');
  expect(crashes).toEqual(['n1']);
});

it('stops all nodes when it closes, also paused nodes, and refuses to start a node afterwards', async () => {
  const { fleet } = await fakeFleet(2);
  await startAll(fleet);
  await fleet.perform('n2', 'pause');
  await fleet.close();
  expect(fleet.list().map(({ state, exitCode }) => [state, exitCode])).toEqual(
    Array(2).fill(['exited', 0]),
  );
  await expect(fleet.add()).rejects.toThrow('stopping');
  await expect(fleet.perform('n1', 'start')).rejects.toThrow('stopping');
});

it('refuses an action on an unknown node, and lists the known nodes', async () => {
  const { fleet } = await fakeFleet(1);
  await expect(fleet.perform('n9', 'kill')).rejects.toThrow("no node 'n9' here; there are n1");
});

it('follows processes and members while it cannot save them, warns once for each file, and saves them later', async () => {
  const { fleet, data, crashes, warnings } = await fakeFleet(2);
  await startAll(fleet);
  // Writes fail as on a full disk, also for root.
  const obstacles = ['processes.json.new', 'cluster.json.new'].map((name) => join(data.path, name));
  for (const path of obstacles) mkdirSync(path);

  expect(await fleet.perform('n1', 'kill')).toMatchObject({ state: 'exited' });
  process.kill(fleet.nodes[1]!.pid!, 'SIGKILL');
  await eventually(() => expect(crashes).toEqual(['n2']));
  const latest = configuration(7, ['n1', 'guest'], 'http://localhost:1');
  for (const status of [configuration(5, ['n1', 'n2']), latest]) fleet.setConfiguration(status);
  await expect(fleet.add()).rejects.toThrow('cluster.json');
  expect(fleet.report()).toMatchObject({
    processes: [{ id: 'n1' }, { removed: true }],
    joined: [{ id: 'guest' }],
  });
  expect(warnings).toEqual([
    expect.stringContaining('processes.json'),
    expect.stringContaining('cluster.json'),
  ]);

  for (const path of obstacles) rmdirSync(path);
  fleet.setConfiguration(latest);
  expect(data.load()[1]?.membership?.removed).toBe(true);
  expect(readFileSync(join(data.path, 'processes.json'), 'utf8')).toContain('"nodes": []');
});
