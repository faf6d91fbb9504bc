import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { queue } from '@quorate/queue';
import { eventually, until } from '@quorate/test-kit';
import { expect, it, vi } from 'vitest';
import { type Embedded, RaftError } from '../index.js';
import { locksAt, startReplicas } from './test/replicas.js';

const idOf = ({ node }: Embedded) => node.status.id;
const isLeader = ({ node }: Embedded) => node.status.role === 'leader';

async function membersAt({ node }: Embedded): Promise<string[]> {
  await node.barrier();
  return node.status.configuration.members.map(({ id, role }) => `${id} ${role}`);
}

it('the leader and a follower leave together, finish their work, and fail no write of the others', async () => {
  const { apps } = await startReplicas(5);
  const leader = await until('a leader', () => apps.find(isLeader));
  const [follower, ...staying] = apps.filter((app) => app !== leader);
  const { db } = staying[0]!;
  const load = { hasEnded: false, count: 0 };
  const writing = (async () => {
    for (; !load.hasEnded; load.count++) {
      // Below the node's own limit, so that a write fails if an attempt waits for that limit.
      await db.increment('count', { timeoutMs: 4500 });
    }
  })();
  const leave = (app: Embedded) =>
    app.leave(async () => {
      expect(app.unreadiness).toContain('stopping');
      await app.db.increment('count');
    });
  await Promise.all([leader, follower!].map(leave));
  load.hasEnded = true;
  await writing;
  expect(await db.get('count')).toBe(`${load.count + 2}`);
  expect(await membersAt(staying[0]!)).toEqual(staying.map((app) => `${idOf(app)} voter`));
  await Promise.all([leader.node.closed, follower!.node.closed]);
});

it('if all replicas leave at once, one is refused before it drains', async () => {
  const { apps } = await startReplicas(3);
  const drained = new Set<Embedded>();
  const results = await Promise.allSettled(apps.map((app) => app.leave(() => drained.add(app))));
  const refusals = results.filter(({ status }) => status === 'rejected');
  expect(refusals).toMatchObject([{ reason: { code: 'last-voter', outcome: 'not-applied' } }]);
  const last = apps.find((app) => !drained.has(app))!;
  expect(await membersAt(last)).toEqual([`${idOf(last)} voter`]);
  expect(last.unreadiness).toBeNull();
});

it('a replica cannot leave while a needed voter is stopping or down, but can when that voter is back', async () => {
  const { apps, start } = await startReplicas(3);
  const [staying, away, leaving] = apps;
  const drain = vi.fn();
  const refusal = { name: 'RaftError', code: 'peer-unreachable', outcome: 'not-applied' };
  away.announceStop();
  await eventually(() => expect(locksAt(leaving)).toContain('n1/finishing'));
  await expect(leaving.leave(drain)).rejects.toMatchObject(refusal);
  await away.close();
  await expect(away.leave(drain)).rejects.toMatchObject({ code: 'stopped' });
  for (const name of locksAt(leaving).split(',')) await leaving.db.unlock(name);
  await expect(leaving.leave(drain)).rejects.toMatchObject(refusal);
  expect(drain).not.toHaveBeenCalled();
  await leaving.ready();

  await start(1);
  await eventually(() => expect(locksAt(leaving)).toBe(''));
  await Promise.all([leaving.leave(drain), leaving.leave(drain)]);
  await leaving.leave(drain);
  expect(drain).toHaveBeenCalledOnce();
  expect(await membersAt(staying)).toEqual(['n0 voter', 'n1 voter']);
});

it('a close during leave, as after SIGTERM, resolves only when the member is removed', async () => {
  const [staying, leaving] = (await startReplicas(2)).apps;
  const left = leaving.leave();
  await leaving.close();
  expect(await membersAt(staying)).toEqual(['n0 voter']);
  await left;
});

it('if only the removal fails, the replica closes without a vote, and the error names the command', async () => {
  const [staying, leaving] = (await startReplicas(2)).apps;
  const outage = new RaftError('no-leader', 'No leader.', { outcome: 'unknown', retryable: true });
  vi.spyOn(leaving.node.membership, 'remove').mockRejectedValue(outage);
  await expect(leaving.leave()).rejects.toThrow('quorate members remove n1');
  await leaving.node.closed;
  expect(await membersAt(staying)).toEqual(['n0 voter', 'n1 learner']);
});

it.each(['old', 'empty'])(
  'a replica that has left and starts with its %s volume is not ready until it is added',
  async (volume) => {
    const { apps, open, volumeOf } = await startReplicas(2);
    const [staying, leaving] = apps;
    const { address } = staying.node.status.configuration.members[1]!;
    await leaving.leave();
    await staying.db.set('a', '1');
    if (volume === 'empty') await rm(volumeOf(1), { recursive: true });
    const again = await open(1);
    await eventually(() => expect(again.unreadiness).toMatch(/add (it again|n1) at a member/i));
    expect(await membersAt(staying)).toEqual(['n0 voter']);
    await staying.db.changeMembers([{ type: 'add', id: 'n1', address }]);
    await again.ready();
    expect(await again.db.get('a')).toBe('1');
  },
);

it('a removal from outside aborts the jobs of a worker, which continues when the replica is added again, and stops at once', async () => {
  const [staying, removed] = (await startReplicas(2)).apps;
  const { address } = staying.node.status.configuration.members[1]!;
  const [stop, signals] = [new AbortController(), [] as AbortSignal[]];
  const handle = async ({ signal }: { signal: AbortSignal }) => {
    // The second handler never ends.
    await once(signals.push(signal) === 1 ? signal : new EventTarget(), 'abort');
  };
  const options = { signal: stop.signal, ttlMs: 600_000, drainMs: 600_000, onError: vi.fn() };
  const working = queue(removed.db, 'mail').work(handle, options);
  await queue(staying.db, 'mail').add(1);
  for (const count of [1, 2]) {
    await staying.db.changeMembers([{ type: 'add', id: 'n1', address }]);
    await until('the job to start', () => signals.length === count);
    await staying.db.changeMembers([{ type: 'remove', id: 'n1' }]);
    await eventually(() => expect(signals.at(-1)?.reason).toMatchObject({ code: 'removed' }));
    expect(removed.unreadiness).toMatch(/has been removed.*add it again/);
  }
  stop.abort();
  await working;
  await removed.close({ timeoutMs: Infinity });
});
