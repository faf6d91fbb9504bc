import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { type ClusterNode, quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it } from 'vitest';
import { initialMembers, ready } from './listed-members.js';

const urlsOf = (nodes: readonly ClusterNode[]) => nodes.map(({ url }) => url);

it("the manual's steps move a cluster to machines with new addresses, with its data and its watches", async () => {
  await using before = await Cluster.prepare(HostedNode, 3, quickElections);
  await using after = await Cluster.prepare(HostedNode, 3, quickElections);
  const listed = [...before.nodes];
  await Promise.all(listed.map((node) => node.start(initialMembers(listed))));
  await Promise.all(listed.map(ready));
  const { clusterId } = await listed[0]!.status();

  const urls = urlsOf([...before.nodes, ...after.nodes]);
  await using writer = connect(urls, { timeoutMs: 60_000 });
  await using watcher = connect(urls);
  await writer.set('kept', 'old');
  const mirror = watcher.mirror('moved/');
  await mirror.next();

  for (const [at, node] of after.nodes.entries()) {
    await listed[at]!.stop();
    listed[at] = node;
    await node.start(initialMembers(listed));
    await ready(node);
    await writer.set(`moved/${node.id}`, 'yes');
    const { value } = await mirror.next();
    expect(value?.has(`moved/${node.id}`)).toBe(true);
  }

  for (const node of after.nodes) {
    expect(await (await node.fetch('/kv/kept')).text()).toBe('old');
    expect(await node.status()).toMatchObject({ clusterId });
  }
});
