import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';

it.each([1, 4])(
  'transactions of %i clients that each get and remove a large value at the same time all deliver it',
  async (count) => {
    await using cluster = await Cluster.start(HostedNode, 1);
    const clients = Array.from({ length: count }, () =>
      connect(cluster.nodes[0]!.url, { timeoutMs: 120_000 }),
    );
    for (const db of clients) onTestFinished(() => db.close());
    // Each value is read twice, so the results are more than the 64 MiB that a cluster keeps.
    const keys = Array.from({ length: 100 }, (_, i) => `jobs/${i}`);
    await Promise.all(keys.map((key) => clients[0]!.set(key, key.padEnd(500_000))));
    const take = async (key: string, i: number) => {
      const get = { type: 'get', key } as const;
      const { results } = await clients[i % count]!.txn({
        then: [get, get, { type: 'remove', key }],
      });
      return results[0]?.found?.text().trim();
    };
    expect(await Promise.all(keys.map(take))).toEqual(keys);
  },
);
