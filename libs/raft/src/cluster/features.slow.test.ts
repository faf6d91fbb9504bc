import { eventually, temporaryFolder } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { decodeConfiguration, encodeConfiguration } from '../core/configuration.js';
import { fileLog } from '../storage/disk-stores.js';
import { memoryLog } from '../storage/memory-log.js';
import { recoverVolume } from '../storage/recovery/recover.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import type { RaftNodeOptions } from '../driver/options.js';
import { partsOf, RaftNode } from '../node/raft-node.js';
import {
  eventsOf,
  holdWrites,
  listOf,
  quickElections,
  TestCluster,
  until,
  word,
} from '../node/test/cluster.js';
import { Timers } from '../node/test/timers.js';

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster(quickElections)));
afterEach(() => cluster[Symbol.asyncDispose]());

const patient = { timeoutMs: 30_000 };
type Opened = Awaited<ReturnType<typeof open>>;

async function open(id: string, features: string[], more: Partial<RaftNodeOptions<number>> = {}) {
  const options = {
    log: memoryLog(),
    snapshots: memorySnapshots(),
    limits: { trailingEntries: 0 },
    ...more,
  };
  const stateMachine = new Timers(features);
  return { ...(await cluster.open(id, { ...options, stateMachine })), options, stateMachine };
}

async function restart({ id, node, options }: Opened, features: string[], holdFeatures = false) {
  await node.close();
  return open(id, features, { ...options, holdFeatures });
}

async function bootstrap(first: string[], second: string[], third: string[]) {
  const list = { initialMembers: listOf('n1', 'n2', 'n3') };
  const nodes = await Promise.all([
    open('n1', first, list),
    open('n2', second, list),
    open('n3', third, list),
  ]);
  for (const { node } of nodes) await node.barrier(patient);
  return nodes;
}

const untilOn = (one: Opened) => until(one, () => one.node.features.has('x'));
const write = ({ node }: Opened, key: string) => node.propose(word(key), { ...patient, key });
const refusal = (text: string) => ({
  code: 'older-member',
  outcome: 'not-applied',
  message: expect.stringContaining(text) as string,
});

it('a new cluster has the features of all its members in its first entry', async () => {
  const [n1] = await bootstrap(['x', 'y'], ['y', 'x'], ['x']);
  expect(n1.node.status.configuration).toMatchObject({ index: 1, features: ['x'] });
  await expect(n1.node.features.require('y', patient)).rejects.toMatchObject(
    refusal('Upgrade n3.'),
  );
  expect(n1.node.features.status).toEqual({
    enabled: ['x'],
    waiting: [{ feature: 'y', members: ['n3'] }],
  });
  await expect(n1.node.features.require('z')).rejects.toMatchObject({ code: 'invalid-argument' });
});

it('a request for a feature waits for the bootstrap', async () => {
  const { node } = await open('n1', ['x'], { initialMembers: listOf('n1') });
  await node.features.require('x', patient);
  expect(node.features.has('x')).toBe(true);
});

it('a feature stays off under an older leader, and while a learner is older or down', async () => {
  const [old, n2] = await bootstrap([], ['x'], ['x']);
  const learner = await open('n4', []);
  await n2.node.membership.add({ id: 'n4', address: 'n4:1', learner: true }, patient);
  await until(n2, ({ connections }) => connections.every(({ connected }) => connected));
  await expect(n2.node.features.require('x', patient)).rejects.toMatchObject(
    refusal('Upgrade n1, n4.'),
  );

  const upgraded = await restart(learner, ['x']);
  await upgraded.node.barrier(patient);
  await upgraded.node.close();
  const n1 = await restart(old, ['x']);
  await expect(n1.node.features.require('x', patient)).rejects.toMatchObject(
    refusal('or remove: n4.'),
  );
  await Promise.all([n1, n2, await restart(upgraded, ['x'])].map(untilOn));
});

it('one member with holdFeatures keeps a new feature disabled, whichever member leads', async () => {
  const old = await bootstrap([], [], []);
  const holder = await restart(old[0], ['x'], true);
  const [n2, n3] = await Promise.all([restart(old[1], ['x']), restart(old[2], ['x'])]);
  for (const leader of [holder, n2]) {
    await until(leader, ({ connections }) => connections.every(({ connected }) => connected));
    await eventually(async () => {
      const present = [holder, n2, n3].find(({ node }) => node.status.role === 'leader');
      if (present !== leader) await present?.node.transferLeadership(leader.id, patient);
      expect(leader.node.status.role).toBe('leader');
    });
    await write(leader, leader.id);
    await expect(leader.node.features.require('x', patient)).rejects.toMatchObject(
      refusal('RAFT_HOLD_FEATURES (holdFeatures in the library) from n1,'),
    );
    expect(leader.node.features.status.waiting).toEqual([{ feature: 'x', members: ['n1'] }]);
  }
  const downgraded = await restart(n3, []);
  await write(downgraded, 'a');
  const upgraded = await Promise.all([restart(downgraded, ['x']), restart(holder, ['x'])]);
  await Promise.all(upgraded.map(untilOn));
});

it.each([{ initialMembers: [] }, { initialMembers: listOf('n1') }])(
  'with holdFeatures, a new cluster gets all features, and a restored one those of its backup: %j',
  async ({ initialMembers }) => {
    const options = { initialMembers, holdFeatures: true };
    const { node } = await open('n1', ['x'], options);
    if (initialMembers.length === 0) await node.bootstrap(patient);
    await node.features.require('x', patient);
    const volume = { log: memoryLog(), snapshots: memorySnapshots() };
    await RaftNode.restore({ id: 'n1', ...volume, source: node.exportSnapshot() });
    await node.close();

    const restored = await open('n1', ['x', 'y'], { ...options, ...volume });
    await write(restored, 'a');
    expect(restored.node.features.status.enabled).toEqual(['x']);
  },
);

it('an older program cannot join, or open a log or snapshot with the feature', async () => {
  const n1 = await open('n1', ['x']);
  await n1.node.bootstrap();
  await open('n2', []);
  await expect(n1.node.membership.add({ id: 'n2', address: 'n2:1' })).rejects.toMatchObject(
    refusal('(x): upgrade n2'),
  );
  await expect(restart(n1, [])).rejects.toThrow('(x): upgrade n1');
  const again = await restart(n1, ['x']);
  await write(again, 'a');
  await again.node.snapshot();
  await expect(restart(again, [])).rejects.toThrow('(x): upgrade n1');
});

/** Adds an older n4 through `member`. `meanwhile` runs after n4 was checked, and before the leader gets the change. */
async function addOlder(member: Opened, meanwhile: () => Promise<unknown>) {
  await open('n4', []);
  const { caller } = partsOf(member.node);
  const order = caller.order.bind(caller);
  vi.spyOn(caller, 'order').mockImplementationOnce(async (request, terms) => {
    await meanwhile();
    return order(request, terms);
  });
  return member.node.membership.add({ id: 'n4', address: 'n4:1' }, patient);
}

it('an older program cannot join if a feature is enabled while its addition waits', async () => {
  const [old, n2] = await bootstrap([], ['x'], ['x']);
  const adding = addOlder(n2, () => restart(old, ['x']).then(() => untilOn(n2)));
  await expect(adding).rejects.toMatchObject(refusal('(x): upgrade n4'));
  expect(n2.node.status.configuration.members).toHaveLength(3);
});

it('an older program cannot join with the `expectedIndex` of a configuration that is still enabling a feature', async () => {
  cluster.timing = { heartbeatMs: 25, electionMs: [5_000, 10_000], stallMs: 60_000 };
  const [n1, n2, old] = await bootstrap(['x'], ['x'], []);
  await n1.node.transferLeadership('n1', patient);
  await write(n1, 'a');
  await open('n4', []);
  await old.node.close();
  const release = holdWrites(n1.log, n2.log, old.log);
  const upgraded = open('n3', ['x'], old.options);
  const { configuration } = await until(n1, (status) => 'features' in status.configuration);
  const options = { ...patient, expectedIndex: configuration.index };
  const adding = n1.node.membership.add({ id: 'n4', address: 'n4:1' }, options);
  await eventually(() => expect(partsOf(n1.node).driver.calls.size).toBe(2));
  release();
  await expect(adding).rejects.toMatchObject(refusal('(x): upgrade n4'));
  await upgraded;
});

it('an older program joins although the members change while its addition waits', async () => {
  const [n1, n2] = await bootstrap([], ['x'], ['x']);
  await addOlder(n2, () => n1.node.membership.demote('n3', patient));
  expect(n2.node.status.configuration.members).toHaveLength(4);
});

it('a member that missed the switch and returns older gets nothing, until it is upgraded', async () => {
  const [n1, n2, n3] = await bootstrap(['x'], ['x'], ['x']).then(async (nodes) => {
    await open('n4', ['x']);
    await nodes[0].node.membership.add({ id: 'n4', address: 'n4:1', learner: true }, patient);
    return Promise.all([
      restart(nodes[0], ['x', 'y']),
      restart(nodes[1], ['x', 'y']),
      restart(nodes[2], ['x', 'y']),
    ]);
  });
  for (const one of [n1, n2]) {
    await until(one, ({ connections }) => connections.every(({ connected }) => connected));
  }
  cluster.isolate(n3);
  await write(n1, 'a');
  await n1.node.membership.remove('n4', patient);
  await n1.node.features.require('y', patient);
  await write(n2, 'b');
  for (const { node } of [n1, n2]) await node.snapshot();

  const older = await restart(n3, ['x']);
  cluster.network.heal();
  for (const one of [n1, older]) {
    await until(one, ({ connections }) =>
      connections.some(({ error }) => error?.includes('(y): upgrade n3')),
    );
  }
  await write(n1, 'c');
  await expect(older.node.barrier({ timeoutMs: 300 })).rejects.toMatchObject({ code: 'no-leader' });
  expect(older.node.unreadiness).toMatch(/rejects it, because .*\(y\): upgrade n3\.$/);
  expect(older.stateMachine.list).toEqual([]);
  const { node, stateMachine } = await restart(older, ['x', 'y']);
  expect(await node.read(() => stateMachine.list, patient)).toEqual(['a', 'b', 'c']);
  expect(node.features.has('y')).toBe(true);
});

it('downgraded members overwrite a switch that was never committed', async () => {
  const [n1, n2, n3] = await bootstrap(['x'], [], []);
  const { configuration } = n1.node.status;
  await Promise.all([n1, n2, n3].map(({ node }) => node.close()));
  const { entries, hardState, commitIndex: commit } = await n1.log.open('n1');
  const data = encodeConfiguration({ ...configuration, features: ['x'] });
  const term = entries.at(entries.length - 1)!.term;
  await n1.log.write([
    {
      id: 0,
      hardState,
      base: null,
      commit,
      entries: [{ index: entries.length + 1, term, type: 'configuration', data }],
    },
  ]);
  await n1.log.close();
  const [again] = await Promise.all([restart(n1, ['x']), restart(n2, []), restart(n3, [])]);
  await again.node.waitForApplied(entries.length + 1, patient);
  await write(again, 'a');
  expect(again.node.status.configuration.features).toBeUndefined();
});

it('a configuration with features has no members where versions without features look for them', () => {
  const configuration = { members: [], outgoing: null, features: ['x'] };
  const data = encodeConfiguration(configuration);
  expect(JSON.parse(Buffer.from(data).toString())).not.toHaveProperty('members');
  expect(decodeConfiguration(data)).toEqual(configuration);
});

it.each(['restored', 'recovered'])(
  'a %s cluster keeps features and deadlines, and its state machine learns of it once',
  async (how) => {
    const dir = temporaryFolder(onTestFinished);
    const n1 = await open('n1', ['x'], { log: fileLog({ dir }) });
    await n1.node.bootstrap(patient);
    await write(n1, 'a 900000');
    const volume =
      how === 'restored' ? { log: memoryLog(), snapshots: memorySnapshots() } : n1.options;
    if (how === 'restored') {
      await RaftNode.restore({ id: 'n1', ...volume, source: n1.node.exportSnapshot() });
    }
    await n1.node.close();
    if (how === 'recovered') await recoverVolume({ dir, id: 'n1', reason: 'a test' });

    await expect(open('n1', [], volume)).rejects.toThrow('lacks (x)');
    const replaced = await open('n1', ['x'], volume);
    await write(replaced, 'b');
    const n2 = await open('n2', ['x']);
    await cluster.join(n2, replaced);
    for (const { node, stateMachine } of [n2, await restart(replaced, ['x'])]) {
      expect(await node.read(() => stateMachine.list, patient)).toEqual([
        'a 900000',
        'replaced',
        'b',
      ]);
      expect(stateMachine.deadlines.has('a')).toBe(true);
    }
  },
);

it('a state machine may use the names of extensions for members of its own', async () => {
  const stateMachine = {
    features: ['dark mode'],
    deadlines: new Map<string, number>(),
    sessionEnded: false,
    resultBytes: 0,
    apply: (): number => stateMachine.features.splice(0).length,
  };
  const { node } = await cluster.open('n1', { stateMachine });
  await node.bootstrap(patient);
  const session = await node.openSession(patient);
  await session.propose(word('a'), patient);
  await session.close(patient);
  await cluster.open('n2');
  await node.membership.add({ id: 'n2', address: 'n2:1' }, patient);
  expect(node.features.status).toEqual({ enabled: [], waiting: [] });
});

it('each member reports a feature once when it is enabled, and not again after a restart', async () => {
  const [n1, n2, older] = await bootstrap(['old', 'x'], ['old', 'x'], ['old']);
  const reported = (one: Opened) => eventsOf(one, 'features-enabled').map((each) => each.features);
  expect(reported(n1)).toEqual([['old']]);
  const n3 = await restart(older, ['old', 'x']);
  await Promise.all([n1, n2, n3].map(untilOn));
  expect(reported(n2)).toEqual([['old'], ['x']]);
  expect(reported(n3).at(-1)).toContain('x');

  await write(n2, 'a');
  await write(n2, 'b');
  const restarted = await restart(n2, ['old', 'x']);
  await restarted.node.barrier(patient);
  expect(reported(restarted)).toEqual([]);
});
