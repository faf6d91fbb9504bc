import { expect, it } from 'vitest';
import {
  copyOf,
  eventsOf,
  failoverElections,
  hasApplied,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  untilReady,
  word,
} from '../node/test/cluster.js';

/** Restarts a node, and returns it with a copy of its log. */
async function saved(cluster: TestCluster, { id, node, log }: TestNode) {
  await node.close();
  const image = await copyOf(id, log);
  const running = await cluster.open(id, { log });
  await untilReady(running);
  return { image, running };
}

it('a follower that comes back with an older log is named by itself and the leader, and catches up', async () => {
  await using cluster = new TestCluster();
  const [leader, , third] = await cluster.form(3);
  const { image, running } = await saved(cluster, third!);
  const { index } = await leader.node.propose(word('a'));
  await until(leader, ({ peers }) => peers.every(({ match }) => match >= index));
  await running.node.close();

  const named = until(leader, ({ rolledBack }) => rolledBack.includes('n3'));
  // A watch may skip a short state. So the follower stores nothing, and cannot catch up, until the test has seen its name.
  const write = image.write.bind(image);
  image.write = (...args) => named.then(() => write(...args));
  const back = await cluster.open('n3', { log: image });
  await named;
  await untilReady(back);
  expect(back.words.list).toEqual(['a']);
  expect(eventsOf(back, 'rolled-back')).toMatchObject([{ peer: 'n1', index }]);
  expect(eventsOf(leader, 'peer-rolled-back')).toMatchObject([{ peer: 'n3' }]);
  await until(leader, ({ rolledBack, lagging }) => rolledBack.length + lagging.length === 0);
});

it('a former leader that comes back with an older log learns that from its followers', async () => {
  await using cluster = new TestCluster();
  const [first, second, third] = await cluster.form(3);
  const { image, running } = await saved(cluster, first);
  await (await cluster.leaderOf(second!, third!)).node.transferLeadership('n1');
  const { index } = await running.node.propose(word('a'));
  await until(second!, hasApplied(index));
  await third!.node.close();
  await running.node.close();
  const back = await cluster.open('n1', { log: image });
  expect(await untilEvent(back, 'rolled-back')).toMatchObject({ peer: 'n2' });
});

it('a rolled-back member gives no vote, also after a restart, so a write that it has lost survives', async () => {
  await using cluster = new TestCluster(failoverElections);
  const [first, second, third] = await cluster.form(3);
  const { image, running } = await saved(cluster, third!);
  await second!.node.close();
  await first.node.propose(word('kept'), { timeoutMs: 30_000 });
  await running.node.close();
  await until(first, ({ leader }) => leader === null);
  const back = await cluster.open('n3', { log: image });
  await untilEvent(back, 'rolled-back');
  await first.node.close();
  await back.node.close();

  const restarted = await cluster.open('n3', { log: image });
  const lagging = await cluster.open('n2', { log: second!.log });
  await until(restarted, () => restarted.node.traffic.has('n2'));
  expect(eventsOf(restarted, 'vote-cast')).toEqual([]);
  expect(restarted.node.status.rolledBack).toEqual(['n3']);
  expect(restarted.node.unreadiness).toContain('lost data that it had acknowledged');
  await expect(restarted.node.campaign()).rejects.toMatchObject({ code: 'not-a-voter' });

  await cluster.open('n1', { log: first.log });
  for (const each of [restarted, lagging]) {
    await untilReady(each);
    expect(each.words.list).toEqual(['kept']);
  }
});
