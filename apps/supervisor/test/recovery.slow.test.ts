import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NodeStatus, ProcessList } from '@quorate/contract';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { DataDirectory } from '../src/data/data-directory.js';
import type { Fleet } from '../src/fleet/fleet.js';
import { Recoverer } from '../src/recovery/recoverer.js';
import { fleetIn } from './fixtures.js';
import { Api, endSupervisors, ownPlace, startSupervisor } from './supervisor-process.js';

const nodeScript = fileURLToPath(new URL('../../node/dist/main.js', import.meta.url));

const folder = temporaryFolder(afterAll);
const [dataDir, afterLoss] = [join(folder, 'data'), join(folder, 'after-loss')];
const { port, args } = await ownPlace(dataDir);
const url = `http://127.0.0.1:${port}`;
const api = new Api(port);
const identityIn = (volume: string) => readFileSync(join(volume, 'identity.json'), 'utf8');
const list = async () => ProcessList.parse(await (await fetch(`${url}/api/processes`)).json());
const recover = () => fetch(`${url}/api/recovery`, { method: 'POST' });
const start = (...more: string[]) =>
  startSupervisor([...args, ...more], dataDir, { RAFT_ELECTION_MS: '1000-2000' });

/** What happened to recoveries while the cluster still had its data. */
const early: { status: number; text: string; keptProcesses: boolean }[] = [];

/** Leaves four voters, of which n1 and n2 are wiped, n1 has run since, and n3 lacks the last write. */
beforeAll(async () => {
  const supervisor = start('--nodes=4');
  await supervisor.printed('Ctrl-C stops everything');
  const tryRecovery = async () => {
    const pids = async () => (await list()).processes.map(({ pid }) => pid).join();
    const [before, response] = [await pids(), await recover()];
    const { status } = response;
    early.push({ status, text: await response.text(), keptProcesses: before === (await pids()) });
  };
  await tryRecovery();
  await api.post('/n3/stop');
  await eventually(async () => {
    expect((await fetch(`${url}/nodes/n4/kv/a`, { method: 'PUT', body: 'kept' })).ok).toBe(true);
  });
  for (const path of ['/n1/kill', '/n1/wipe', '/n2/pause']) await api.post(path);
  await tryRecovery();
  for (const path of ['/n2/kill', '/n2/wipe', '/n1/start']) await api.post(path);
  await supervisor.end('SIGTERM');
  cpSync(dataDir, afterLoss, { recursive: true });
}, 180_000);

afterEach(endSupervisors);

function lostQuorum(): DataDirectory {
  rmSync(dataDir, { recursive: true });
  cpSync(afterLoss, dataDir, { recursive: true });
  return new DataDirectory(dataDir);
}

/** A recovery in this process, in which a test can make a step fail. It starts no node. */
async function ownRecoverer() {
  const { fleet, data, pids } = await fleetIn(lostQuorum(), nodeScript);
  for (const node of fleet.nodes) vi.spyOn(node, 'start').mockImplementation(fail);
  const { signal } = new AbortController();
  return { fleet, data, pids, recoverer: new Recoverer({ fleet, data, say: vi.fn(), signal }) };
}

function fail(): never {
  throw new Error('interrupted');
}

async function expectRecovered(): Promise<void> {
  await eventually(async () => {
    const { members } = NodeStatus.parse(await (await fetch(`${url}/nodes/n4/status`)).json());
    expect(members.filter(({ role }) => role === 'voter')).toHaveLength(4);
    expect(await (await fetch(`${url}/nodes/n2/kv/a`)).text()).toBe('kept');
  });
  const [kept = '', ...more] = readdirSync(join(dataDir, 'old-volumes'));
  expect(more).toEqual([]);
  for (const id of ['n1', 'n3']) {
    const old = identityIn(join(afterLoss, 'volumes', id));
    expect(identityIn(join(dataDir, 'old-volumes', kept, id))).toBe(old);
  }
  expect(existsSync(join(dataDir, 'recovery.json'))).toBe(false);
}

it('rejects a recovery, and stops no node, while starting or resuming nodes would give a quorum', () => {
  const text = expect.stringContaining('A majority of the voters still has its data') as string;
  const rejected = { status: 409, text, keptProcesses: true };
  expect(early).toEqual([rejected, rejected]);
});

it('recovers from the newest log, keeps the other volumes, and continues the joins after a restart', async () => {
  lostQuorum();
  const supervisor = start();
  await eventually(async () => {
    expect((await list()).processes.map(({ state, clusterId }) => [state, clusterId])).toEqual([
      ['running', null],
      ['running', null],
      ['running', expect.any(String)],
      ['running', expect.any(String)],
    ]);
    expect((await fetch(`${url}/nodes/n4/status`)).ok).toBe(true);
  });
  expect(await (await recover()).json()).toMatchObject({ step: 'done', survivor: 'n4' });
  await supervisor.printed('n1 has joined.');
  await supervisor.end('SIGKILL');
  start();
  await expectRecovered();
});

type Interruption = (data: DataDirectory, fleet: Fleet) => unknown;

const beforeMoveOf =
  (node: string): Interruption =>
  (data) => {
    const move = data.moveAside.bind(data);
    vi.spyOn(data, 'moveAside').mockImplementation((id, plan) =>
      id === node ? fail() : move(id, plan),
    );
  };

it.each<[string, Interruption]>([
  ['before the first volume moves', beforeMoveOf('n1')],
  ['between two moves', beforeMoveOf('n3')],
  [
    "before the survivor's volume changes",
    (_, { nodes }) => {
      const run = nodes[3]!.runOffline.bind(nodes[3]);
      vi.spyOn(nodes[3]!, 'runOffline').mockImplementationOnce(run).mockImplementation(fail);
    },
  ],
  ['before the joins are stored', (data) => vi.spyOn(data, 'save').mockImplementation(fail)],
  ['before the plan is removed', (data) => vi.spyOn(data, 'removePlan').mockImplementation(fail)],
  ['before the first node starts', () => undefined],
])('finishes a recovery at the next start if it was interrupted %s', async (_, interrupt) => {
  const { fleet, data, pids, recoverer } = await ownRecoverer();
  interrupt(data, fleet);
  await recoverer.recover().catch(() => undefined);
  expect(fleet.nodes.every(({ state }) => state === 'exited')).toBe(true);
  expect(JSON.stringify(fleet.recovery)).toMatch(/interrupted|"rejoining":\["n1","n2","n3"\]/);
  pids.release();
  start();
  await expectRecovered();
});

it('changes no volume if the plan cannot be stored, or a log cannot be read', async () => {
  const { fleet, data, recoverer } = await ownRecoverer();
  vi.spyOn(data, 'savePlan').mockImplementation(fail);
  await expect(recoverer.recover()).rejects.toThrow('interrupted. Nothing was changed');
  writeFileSync(join(data.volumeOf('n3'), 'identity.json'), 'corrupt');
  await expect(recoverer.recover()).rejects.toThrow('The log of n3 may be the newest');
  expect(fleet.recovery).toBeUndefined();
  expect(readdirSync(join(dataDir, 'volumes'))).toEqual(['n1', 'n3', 'n4']);
  expect(identityIn(data.volumeOf('n4'))).toBe(identityIn(join(afterLoss, 'volumes/n4')));
});

it('lets no request start, wipe, add or delete a node until a failed recovery is repeated', async () => {
  const { fleet, data, recoverer } = await ownRecoverer();
  vi.mocked(fleet.nodes[0]!).start.mockRestore();
  vi.spyOn(data, 'moveAside').mockImplementationOnce(fail);
  await expect(recoverer.recover()).rejects.toThrow('The recovery from n4 is unfinished');
  for (const request of [
    () => fleet.perform('n1', 'start'),
    () => fleet.perform('n4', 'wipe'),
    () => fleet.add(),
    () => fleet.forget('n4'),
  ]) {
    await expect(request()).rejects.toThrow('has to finish first');
  }
  expect(await recoverer.recover()).toMatchObject({ step: 'done', survivor: 'n4' });
});

it('--fresh deletes an unfinished recovery with the other data', async () => {
  const { data, fleet, recoverer } = await ownRecoverer();
  beforeMoveOf('n3')(data, fleet);
  await expect(recoverer.recover()).rejects.toThrow('unfinished');
  data.empty();
  expect(readdirSync(dataDir).filter((name) => /volumes|recovery/.test(name))).toEqual([]);
});

it('keeps learners as learners, also the one whose log it recovers from', async () => {
  rmSync(dataDir, { recursive: true });
  await start('--nodes=3').printed('Ctrl-C stops everything');
  const expectRolesAt = (id: string) =>
    eventually(async () => {
      const { members } = NodeStatus.parse(await (await fetch(`${url}/nodes/${id}/status`)).json());
      const roles = Object.fromEntries(members.map((member) => [member.id, member.role]));
      expect(roles).toEqual({ n1: 'voter', n2: 'learner', n3: 'learner' });
    });
  for (const id of ['n2', 'n3']) {
    await eventually(async () => {
      const demotion = await fetch(`${url}/nodes/n1/members/${id}/demote`, { method: 'POST' });
      expect(demotion.ok).toBe(true);
    });
  }
  await expectRolesAt('n3');
  await api.post('/n3/stop');
  for (const path of ['/n1/kill', '/n1/wipe', '/n2/kill', '/n2/wipe']) await api.post(path);
  expect(await (await recover()).json()).toMatchObject({ survivor: 'n3', rejoining: ['n1', 'n2'] });
  await eventually(async () => expect((await list()).recovery).not.toHaveProperty('rejoining'));
  await expectRolesAt('n1');
  await eventually(() =>
    expect(new DataDirectory(dataDir).load().filter((place) => place.toBeLearner)).toEqual([]),
  );
});
