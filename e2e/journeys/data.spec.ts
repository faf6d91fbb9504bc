import { expect, test } from '../support/test.js';

const ids = ['n1', 'n2', 'n3'];

test('keys written on the dashboard are on every node, and keys written at a node are on the dashboard', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  await dashboard.askAt('n2');
  await dashboard.set('colour', 'blue');
  for (const id of ids) expect(await cluster.get(id, 'colour')).toBe('blue');

  expect((await cluster.set('n3', 'shape', 'round')).status).toBe(200);
  for (const id of ids) {
    await dashboard.askAt(id);
    await expect(await dashboard.get('shape')).toHaveText('round');
  }
});
