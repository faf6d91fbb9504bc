import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

it('three processes join, and set, get and remove keys, although their leader is killed and returns', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3);
  const leader = await cluster.settled();
  const followers = cluster.nodes.filter((node) => node !== leader);
  await success(followers[0]!.fetch('/set?key=colour&value=blue'));

  await leader.end('SIGKILL');
  const successor = await cluster.settled(followers);
  expect(await (await successor.fetch('/get?key=colour')).text()).toBe('blue');
  await success(successor.fetch('/remove?key=colour'));
  await success(successor.fetch('/set?key=shape&value=round'));

  await leader.start();
  await cluster.settled();
  expect(await (await leader.fetch('/get?key=shape')).text()).toBe('round');
  await failure(leader.fetch('/get?key=colour'), 404, 'key-not-found');
});
