import { eventually } from '@quorate/test-kit';
import { expect, it, vi } from 'vitest';
import { leads, listOf, TestCluster, word } from './test/cluster.js';
import { FakeClock } from './test/fake-clock.js';

/** Two voters on a fake clock, whose connection has just been cut. */
async function cutOff(cluster: TestCluster, leaseReads: boolean) {
  const clock = new FakeClock();
  const options = { clock, leaseReads, initialMembers: listOf('n1', 'n2') };
  const nodes = await Promise.all(['n1', 'n2'].map((id) => cluster.open(id, options)));
  // The network in memory connects in real time.
  await eventually(async () => {
    await clock.pass(1000);
    expect(nodes.map(({ node }) => node.unreadiness)).toEqual([null, null]);
  });
  await clock.pass(500);
  const leader = nodes.find(({ node }) => leads(node.status))!;
  cluster.isolate(leader);
  return { clock, leader, follower: nodes.find((one) => one !== leader)! };
}

const timing = { heartbeatMs: 25, electionMs: [500, 1000] } as const;

it.each([
  ['leader', {}, 1000],
  ['follower', {}, 1000],
  ['leader', { maxStaleMs: 300 }, 300],
  ['follower', { maxStaleMs: 300 }, 300],
] as const)(
  'a %s that is cut off serves bounded reads with %j for %i ms',
  async (role, options, ms) => {
    await using cluster = new TestCluster(timing);
    const {
      clock,
      [role]: { node },
    } = await cutOff(cluster, false);
    const read = () =>
      clock.meanwhile(
        node.read(() => 'served', { consistency: 'bounded', timeoutMs: 10, ...options }),
      );
    await clock.pass(ms - 3 * timing.heartbeatMs);
    expect(await read()).toBe('served');
    await clock.pass(3 * timing.heartbeatMs);
    await expect(read()).rejects.toMatchObject({ code: 'stale' });
  },
);

it.each([
  ['lease', true, 'no round trip'],
  ['lease', false, 'a round trip'],
  ['linearizable', true, 'a round trip'],
] as const)(
  'on a leader, a %s read with leaseReads: %s needs %s',
  async (consistency, leaseReads, cost) => {
    await using cluster = new TestCluster(timing);
    const { clock, leader } = await cutOff(cluster, leaseReads);
    const query = vi.fn();
    await clock.meanwhile(
      Promise.allSettled([leader.node.read(query, { consistency, timeoutMs: 100 })]),
    );
    expect(query).toHaveBeenCalledTimes(cost === 'no round trip' ? 1 : 0);
  },
);

it('after a restart, a local read waits for the replay of the committed entries, but not for a leader', async () => {
  await using cluster = new TestCluster();
  const [n1, n2] = await cluster.form(2);
  await Promise.all(Array.from({ length: 500 }, () => n1.node.propose(word('old'))));
  await n2!.node.close();
  // This write stores the commit index, and stays uncommitted itself.
  const { last } = n1.node.marks;
  n1.node.propose(word('uncommitted'), { timeoutMs: 50_000 }).catch(() => undefined);
  await eventually(() => expect(n1.node.marks.durable).toBeGreaterThan(last));
  await n1.node.close();

  let applied = 0;
  // The replay takes several turns of the event loop.
  const apply = () => (
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.2),
    ++applied
  );
  const { node } = await cluster.open('n1', { log: n1.log, stateMachine: { apply } });
  expect(applied).toBeLessThan(500);
  expect(await node.read(() => applied, { consistency: 'local', timeoutMs: 50_000 })).toBe(500);
  expect(node.status.leader).toBeNull();
});
