import { eventually } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { configuration, fakeFleet, startAll } from '../test/fixtures.js';
import type { NodeProcess } from './fleet/node-process.js';
import { form } from './formation.js';

async function fleetOf(nodes: number) {
  const said: string[] = [];
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const init = { say: (line: string) => said.push(line), signal: stop.signal };
  return { ...(await fakeFleet(nodes)), said, init };
}

/** Founds a cluster with only this node. */
const bootstrap = ({ client }: NodeProcess) => fetch(`${client.url}/bootstrap`, { method: 'POST' });

it('waits until new nodes have bootstrapped their cluster, and at later starts only for the leader', async () => {
  const { fleet, data, said, init } = await fleetOf(3);
  await startAll(fleet);
  const leader = await form({ fleet, ...init });
  expect(leader.id).toBe('n1');
  const { members } = leader;
  expect(members.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
  expect(members[2]!.address).toBe(`127.0.0.1:${fleet.list()[2]!.raftPort}`);
  expect(said).toEqual(['New cluster: n1, n2, n3.']);
  expect(data.load().some(({ toJoin }) => toJoin)).toBe(false);

  await fleet.perform('n1', 'restart');
  said.length = 0;
  expect((await form({ fleet, ...init })).id).toBe('n1');
  expect(said).toEqual([]);
});

it('joins nodes that are not members of the cluster yet', async () => {
  const { fleet, said, init } = await fleetOf(2);
  await startAll(fleet);
  await bootstrap(fleet.nodes[0]!);
  await form({ fleet, ...init });
  await eventually(() => expect(said).toEqual(['New cluster: n1.', 'n2 has joined.']));
});

it('a node that is down stops neither the start nor other joins, and joins when it runs', async () => {
  const { fleet, data, said, init } = await fleetOf(3);
  await startAll(fleet);
  await bootstrap(fleet.nodes[0]!);
  // A fake node bootstraps a cluster of its own if it is asked twice.
  for (const { client } of fleet.nodes.slice(1)) vi.spyOn(client, 'status').mockResolvedValue(null);
  await fleet.perform('n2', 'kill');
  const { members } = await form({ fleet, ...init });
  expect(members.map(({ id }) => id)).toEqual(['n1', 'n3']);
  await fleet.perform('n2', 'start');
  await eventually(() => expect(said).toContain('n2 has joined.'));
  await eventually(() => expect(data.load().some(({ toJoin }) => toJoin)).toBe(false));
});

it('a join that keeps failing delays no other, and is a problem only while it fails', async () => {
  const { fleet, said, init } = await fleetOf(3);
  await startAll(fleet);
  const { client } = fleet.nodes[0]!;
  await bootstrap(fleet.nodes[0]!);
  for (const node of fleet.nodes.slice(1)) vi.spyOn(node.client, 'status').mockResolvedValue(null);
  const join = client.join.bind(client);
  const failing = vi
    .spyOn(client, 'join')
    .mockImplementation((id, ...rest) =>
      id === 'n2' ? Promise.reject(new Error('cut off')) : join(id, ...rest),
    );
  fleet.setRecovery({ step: 'done', survivor: 'n1', keptIn: '/old' });
  await form({ fleet, ...init });
  expect(said).toContain('n3 has joined.');
  const problem = expect.stringMatching(/n2 cannot join.*cut off/) as string;
  await eventually(() => expect(fleet.recovery).toMatchObject({ rejoining: ['n2'], problem }));
  failing.mockRestore();
  await eventually(() =>
    expect(fleet.recovery).toEqual({ step: 'done', survivor: 'n1', keptIn: '/old' }),
  );
}, 120_000);

it("a user's join or removal replaces the plan for that node", async () => {
  const { fleet, data } = await fleetOf(4);
  const planned = () => data.load().flatMap((one) => (one.toJoin || one.toBeLearner ? one.id : []));
  fleet.setPlan(['n2', 'n3', 'n4'], ['n1', 'n2']);
  const withMembers = (index: number, ids: string[]) => {
    const status = configuration(index, ids);
    for (const [at, { raftPort }] of fleet.list().entries()) {
      const member = status.members.find(({ id }) => id === `n${at + 1}`);
      if (member) member.address = `127.0.0.1:${raftPort}`;
    }
    return status;
  };
  fleet.setConfiguration(withMembers(2, ['n1', 'n2']));
  expect(planned()).toEqual(['n1', 'n3', 'n4']);
  fleet.setConfiguration(withMembers(3, ['n2']));
  expect(planned()).toEqual(['n3', 'n4']);
});

it('does not join a node that was added as a blank one', async () => {
  const { fleet, said, init } = await fleetOf(1);
  await startAll(fleet);
  await fleet.add();
  await bootstrap(fleet.nodes[0]!);
  await form({ fleet, ...init });
  expect(said).toEqual(['New cluster: n1.']);
});

it('fails for new nodes if one of them does not run, because that one might hold data', async () => {
  const { fleet, init } = await fleetOf(2);
  await startAll(fleet);
  await fleet.perform('n2', 'kill');
  await expect(form({ fleet, ...init })).rejects.toThrow('needs all of its nodes');
});

it('fails when no node runs', async () => {
  const { fleet, init } = await fleetOf(1);
  await expect(form({ fleet, ...init })).rejects.toThrow('No node runs');
});

it('asks a running node again if it has missed the first request for its status', async () => {
  const { fleet, init } = await fleetOf(1);
  await startAll(fleet);
  vi.spyOn(fleet.nodes[0]!.client, 'status').mockResolvedValueOnce(null);
  expect((await form({ fleet, ...init })).id).toBe('n1');
});

it('asks for another election if the first one elects no leader', async () => {
  const { fleet, init } = await fleetOf(1);
  await startAll(fleet);
  const node = fleet.nodes[0]!;
  await bootstrap(node);
  const leading = (await node.client.status())!;
  const status = vi.spyOn(node.client, 'status');
  status.mockResolvedValue({ ...leading, role: 'follower' });
  const endsAs = (role: typeof leading.role) => () => {
    status.mockResolvedValue({ ...leading, role });
    return Promise.resolve();
  };
  vi.spyOn(node.client, 'campaign')
    .mockImplementationOnce(endsAs('follower'))
    .mockImplementationOnce(endsAs('leader'));
  expect((await form({ fleet, ...init })).id).toBe('n1');
});

it.each(['collects pre-votes', 'is too busy to report'])(
  'asks for no other election for ten seconds while its candidate %s',
  async (state) => {
    const { fleet, init } = await fleetOf(2);
    await startAll(fleet);
    const leading = await form({ fleet, ...init });
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    const askedAt: number[] = [];
    const waiting = { ...leading, role: 'follower', leader: null } as const;
    const running =
      state === 'collects pre-votes' ? ({ ...waiting, role: 'pre-candidate' } as const) : null;
    for (const { id, client } of fleet.nodes) {
      vi.spyOn(client, 'campaign').mockImplementation(() => {
        askedAt.push(Date.now());
        return Promise.resolve();
      });
      vi.spyOn(client, 'status').mockImplementation(() => {
        vi.advanceTimersByTime(1_000);
        if (askedAt.length > 1) return Promise.resolve(leading);
        return Promise.resolve(id === 'n1' && askedAt.length > 0 ? running : waiting);
      });
    }
    await form({ fleet, ...init });
    expect(askedAt[1]! - askedAt[0]!).toBe(10_000);
  },
);

it.each([
  [
    'a new cluster gets two seconds after its first log entry to elect a leader by itself',
    true,
    2_000,
  ],
  ['at a later start, an election is requested immediately', false, 0],
])('%s', async (_name, isNew, waitMs) => {
  const { fleet, init } = await fleetOf(1);
  await startAll(fleet);
  const node = fleet.nodes[0]!;
  await bootstrap(node);
  if (!isNew) await form({ fleet, ...init });
  const leading = (await node.client.status())!;
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const loggedAt = Date.now() + 3_000;
  let askedAt = 0;
  vi.spyOn(node.client, 'campaign').mockImplementation(() => {
    askedAt = Date.now();
    return Promise.resolve();
  });
  vi.spyOn(node.client, 'status').mockImplementation(() => {
    vi.advanceTimersByTime(500);
    const lastIndex = Date.now() < loggedAt ? 0 : 1;
    return Promise.resolve(askedAt > 0 ? leading : { ...leading, role: 'follower', lastIndex });
  });
  await form({ fleet, ...init });
  expect(askedAt - loggedAt).toBe(waitMs);
});
