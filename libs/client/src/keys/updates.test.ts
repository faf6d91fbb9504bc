import { expect, it } from 'vitest';
import { after, FakeCluster } from '../test/fake-cluster.js';

it('an update whose change outlasts the time limit sends no write', async () => {
  const cluster = new FakeCluster();
  const slowChange = () => new Promise((resolve) => setTimeout(() => resolve(2), 2000));
  const update = cluster.connect().update('1', slowChange, { timeoutMs: 1000 });
  expect(await after(3000, update)).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
  expect(cluster.to('POST /batch')).toEqual([]);
});
