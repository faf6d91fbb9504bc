import { expect, it, vi } from 'vitest';
import {
  eventsOf,
  holdWrites,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  word,
} from './test/cluster.js';
import { FakeClock } from './test/fake-clock.js';

/** Writes in several loops until the change has ended. Returns how many writes succeeded, and the errors of the others. */
async function writeDuring({ node }: TestNode, change: Promise<unknown>) {
  const errors: unknown[] = [];
  let written = 0;
  let isOver = false;
  const write = async () => {
    for (; !isOver; written++) await node.propose(word('a'));
  };
  const loops = [1, 2, 3].map(() => write().catch((error: unknown) => errors.push(error)));
  await change.finally(() => (isOver = true));
  await Promise.all(loops);
  return { written, errors };
}

it('a follower answers the removal of its leader and all forwarded writes, and then disconnects from it', async () => {
  await using cluster = new TestCluster();
  const [n1, n2, n3] = await cluster.form(3);
  await until(n1, ({ configurationCommitted }) => configurationCommitted);
  // n3 confirms the quorum, and is cut off before it acknowledges the removal, which thus stays uncommitted.
  const write = n3!.log.write.bind(n3!.log);
  vi.spyOn(n3!.log, 'write').mockImplementation((writes, ...rest) => {
    const { index, members } = n3!.node.status.configuration;
    const hasEntry = writes.some(({ entries }) => [...entries].some((one) => one.index === index));
    if (hasEntry && members.length === 2) cluster.isolate(n3!);
    return write(writes, ...rest);
  });
  const writing = writeDuring(n2!, n2!.node.membership.remove('n1'));
  await until(n1, ({ configuration }) => configuration.members.length === 2);
  const { index } = n1.node.status.configuration;
  const appended = await until(n2!, ({ configuration }) => configuration.index === index);
  await until(n3!, ({ durableIndex }) => durableIndex >= index);
  expect(n1.node.status.configurationCommitted).toBe(false);
  cluster.network.heal();
  const { written, errors } = await writing;
  expect(appended.connections.find(({ id }) => id === 'n1')?.connected).toBe(true);
  expect(errors).toEqual([]);
  expect(n2!.words.list).toHaveLength(written);
  await until(n2!, ({ connections }) => connections.every(({ id }) => id !== 'n1'));
});

it('a leader that leaves with a follower keeps their connection, so that the follower can answer the change', async () => {
  await using cluster = new TestCluster();
  const [n1, n2] = await cluster.form(3);
  await n2!.node.membership.change({ remove: ['n1', 'n2'] });
  const { connections } = await until(n1, ({ removed }) => removed);
  expect(connections.map(({ id }) => id)).toContain('n2');
});

it.each([
  ['leader', 0],
  ['follower', 2],
])('a removed %s ends its open calls, and knows the outcome of each write', async (_, position) => {
  await using cluster = new TestCluster();
  const nodes = await cluster.form(3);
  const [leaving, staying] = [nodes[position]!, nodes[1]!];
  const read = leaving.node.read(() => 0, { minIndex: 1e9 }).catch((error: unknown) => error);
  const removal = nodes[0].node.membership.remove(leaving.id);
  const { written, errors } = await writeDuring(leaving, removal);
  for (const error of [await read, ...errors]) {
    expect(error).toMatchObject({ code: 'removed', outcome: 'not-applied' });
  }
  expect(await staying.node.read(() => staying.words.list.length)).toBe(written);
});

it('a leader that closes hands over although it has reached its limit of open calls', async () => {
  await using cluster = new TestCluster();
  const [n1] = await cluster.form(3);
  n1.node.reconfigure({ limits: { maxWaiting: 1 } });
  await Promise.allSettled([n1.node.read(() => 0), n1.node.close()]);
  expect(eventsOf(n1, 'transfer-ended')).toMatchObject([{ succeeded: true }]);
});

it('a closing follower finishes the election that its leader has asked for', async () => {
  await using cluster = new TestCluster();
  const clock = new FakeClock();
  const [n1] = await cluster.form(1);
  const n2 = await cluster.open('n2', { clock });
  await n1.node.membership.add({ id: 'n2', address: 'n2:1' });
  await n1.node.membership.change({ promote: ['n2'] });
  await n2.node.barrier();
  const releaseVote = holdWrites(n1.log);
  const ended = Promise.allSettled([
    n2.node.read(() => 0, { minIndex: 1e9 }),
    n2.node.close(),
    n1.node.transferLeadership(),
  ]);
  await untilEvent(n2, 'election-timeout');
  await clock.pass(20);
  releaseVote();
  await clock.meanwhile(ended);
  expect(eventsOf(n2, 'election-won')).toHaveLength(1);
});
