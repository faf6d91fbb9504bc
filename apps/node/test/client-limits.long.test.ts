import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

it('a client serves 250,000 open calls, and refuses one more', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const db = connect(cluster.nodes[0]!.url, { timeoutMs: 600_000 });
  await db.set('a', '1');
  await db.count();
  const reads = Array.from({ length: 250_000 }, () => db.get('a'));
  await expect(db.get('a')).rejects.toMatchObject({ code: 'overloaded' });
  expect(new Set(await Promise.all(reads))).toEqual(new Set(['1']));
  await db.close();
});
