import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NodeStatus, ProcessList } from '@quorate/contract';
import { eventually, listenOnFreePort, Program, temporaryFolder } from '@quorate/test-kit';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { DataDirectory } from '../src/data/data-directory.js';
import { Api, endSupervisors, ownPlace, startSupervisor } from './supervisor-process.js';

const nodeScript = fileURLToPath(new URL('../../node/dist/main.js', import.meta.url));

afterEach(endSupervisors);

async function localCluster(nodes: number, env: NodeJS.ProcessEnv = {}) {
  const dataDir = temporaryFolder(onTestFinished);
  const { port, args } = await ownPlace(dataDir);
  const url = `http://127.0.0.1:${port}`;
  const start = async (...more: string[]) => {
    const supervisor = startSupervisor([...args, ...more], dataDir, {
      RAFT_ELECTION_MS: '1000-2000',
      ...env,
    });
    await supervisor.printed('Ctrl-C stops everything');
    return supervisor;
  };
  const list = async () => ProcessList.parse(await (await fetch(`${url}/api/processes`)).json());
  const change = (method: string, path: string) =>
    eventually(async () => expect((await fetch(url + path, { method })).ok).toBe(true));
  return { dataDir, port, url, start, list, change, supervisor: await start(`--nodes=${nodes}`) };
}

async function clusterWithGuest(id = 'guest') {
  const cluster = await localCluster(1);
  const { port, change } = cluster;
  const env = {
    HTTP_SERVER_PORT: String(port + 5),
    RAFT_SERVER_PORT: String(port + 15),
    RAFT_NODE_ID: id,
    RAFT_VOLUME_DIR: temporaryFolder(onTestFinished),
  };
  const guest = Program.node([nodeScript], { env });
  onTestFinished(() => guest[Symbol.asyncDispose]());
  await change('POST', `/nodes/n1/join?nodeId=${id}&raftPort=${port + 15}`);
  return cluster;
}

async function membersAt(url: string) {
  const { members } = NodeStatus.parse(await (await fetch(`${url}/nodes/n1/status`)).json());
  return members.map(({ id, address }) => [id, Number(address.split(':')[1])]);
}

it('--nodes gives a new node a free id if a member that was joined by hand has its id', async () => {
  const { port, url, start, list, supervisor } = await clusterWithGuest('n2');
  await supervisor.end('SIGTERM');

  const { output } = await start('--nodes=2');
  expect(output).toContain('Starting n1. ');
  expect(output).toContain('n2 is already a member, so the new node is n3.\nn3 has joined.');
  const { processes } = await list();
  expect(processes.map(({ id }) => id)).toEqual(['n1', 'n3']);
  expect(await membersAt(url)).toEqual([
    ['n1', processes[0]!.raftPort],
    ['n2', port + 15],
    ['n3', processes[1]!.raftPort],
  ]);
});

it('--nodes brings a deleted local member back under its id, and reports no new cluster', async () => {
  const { dataDir, port, url, start, change, supervisor } = await localCluster(3);
  const members = await membersAt(url);
  await new Api(port).post('/n2/kill');
  expect((await fetch(`${url}/api/nodes/n2`, { method: 'DELETE' })).status).toBe(409);
  await supervisor.end('SIGTERM');
  // Earlier releases deleted members, and their data directories must still work.
  const data = new DataDirectory(dataDir);
  data.save(data.load().filter(({ id }) => id !== 'n2'));
  data.emptyVolume('n2');

  expect((await start('--nodes=3')).output).not.toContain('New cluster');
  await change('GET', '/nodes/n2/health/ready');
  expect(await membersAt(url)).toEqual(expect.arrayContaining(members));
});

it('prints the leader and the URLs when a joined node leads', async () => {
  const { port, url, start, change, supervisor } = await clusterWithGuest();
  // As the only voter, the guest keeps leading while n1 is down.
  await eventually(async () => {
    const { ok } = await fetch(`${url}/nodes/n1/members/changes`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ changes: [{ type: 'demote', id: 'n1' }] }),
    });
    expect(ok).toBe(true);
  });
  await change('GET', '/nodes/guest/set?key=a&value=1');
  await supervisor.end('SIGTERM');

  const { output } = await start();
  expect(output).toContain('The cluster has a leader: guest.');
  expect(output).toContain(`:${port + 1}/kv/greeting`);
});

it('proxies a node that has only the four variables for as long as it is a member', async () => {
  const { url, list, change } = await clusterWithGuest();
  await eventually(async () => expect((await list()).joined).toMatchObject([{ id: 'guest' }]));
  expect((await list()).elsewhere).toBeUndefined();
  expect(await (await fetch(`${url}/nodes/guest/status`)).json()).toMatchObject({ id: 'guest' });

  await change('DELETE', '/nodes/n1/members/guest');
  await eventually(async () => expect((await list()).joined).toBeUndefined());
  expect((await fetch(`${url}/nodes/guest/status`)).status).toBe(404);
});

it('does not run a node again that was removed while it was down, and can delete it', async () => {
  const { dataDir, port, start, list, change, supervisor } = await localCluster(3);
  await new Api(port).post('/n1/kill');
  await change('DELETE', '/nodes/n2/members/n1');
  await eventually(async () => expect((await list()).processes[0]?.removed).toBe(true));
  await supervisor.end('SIGTERM');

  const second = await start();
  expect(second.output).toContain('Starting n2, n3.');
  expect((await list()).processes.map(({ state, removed }) => [state, removed])).toEqual([
    ['exited', true],
    ['running', undefined],
    ['running', undefined],
  ]);

  await change('DELETE', '/api/nodes/n1');
  expect(existsSync(join(dataDir, 'volumes/n1'))).toBe(false);
  await second.end('SIGTERM');
  await start();
  expect((await list()).processes.map(({ id }) => id)).toEqual(['n2', 'n3']);
});

it('reaches its nodes directly when the environment names an HTTP proxy', async () => {
  let connections = 0;
  const proxy = createServer().on('connection', (socket) => {
    connections++;
    socket.destroy();
  });
  onTestFinished(() => void proxy.close());
  const address = `http://127.0.0.1:${await listenOnFreePort(proxy)}`;
  const { url } = await localCluster(2, {
    NODE_USE_ENV_PROXY: '1',
    HTTP_PROXY: address,
    http_proxy: address,
    NO_PROXY: undefined,
    no_proxy: undefined,
  });
  expect(await (await fetch(`${url}/nodes/n2/status`)).json()).toMatchObject({ id: 'n2' });
  expect(connections).toBe(0);
});
