import { connect } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, onTestFinished, test } from 'vitest';
import { queue } from './index.js';

test('120,000 simultaneous adds all succeed, also when they are repeated with the same ids', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const db = connect(cluster.nodes[0]!.url, { timeoutMs: 5000 });
  onTestFinished(() => db.close());
  const jobs = queue(db, 'q');
  const length = 120_000;
  for (const added of [true, false]) {
    const start = performance.now();
    const results = await Promise.all(Array.from({ length }, (_, id) => jobs.add(id, { id })));
    console.log(`${length} adds took ${Math.round(performance.now() - start)} ms`);
    expect(results.filter((result) => result.added === added).length).toBe(length);
    expect(await jobs.counts()).toMatchObject({ waiting: length });
  }
});
