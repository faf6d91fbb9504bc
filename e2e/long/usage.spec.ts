import { LeaseGranted } from '@quorate/contract';
import { accessibilityViolations } from '../support/accessibility.js';
import { expect, test } from '../support/test.js';

test('folders come first with their key counts, and the quota bar leads to the largest key', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  const keys = Array.from({ length: 600 }, (_, at) => `plain-${at}`);
  const operations = [...keys, 'session:1'].map((key) => ({ type: 'set', key, value: '' }));
  await cluster.request('n1', 'POST', '/batch', { operations });
  await cluster.set('n1', 'users/ada/photo', 'x'.repeat(4033));
  await dashboard.goTo('data');
  await expect(main.getByRole('treeitem').nth(0)).toHaveText('session: 1 key');
  await expect(main.getByRole('treeitem').nth(1)).toHaveText('users/ 1 key');
  const first = (name: string) => main.getByRole('table', { name }).getByRole('link').first();
  await main.getByTestId('quota').click();
  await first('Largest folders').click();
  await expect(main.getByRole('button', { name: 'Delete all keys in users/…' })).toBeVisible();
  await main.getByText('Storage used by this folder').click();
  await first('Largest keys').click();
  await expect(main.getByRole('treeitem', { selected: true })).toContainText('photo');
});

test('the row of a lease names its keys, locks and holder', async ({ cluster, dashboard }) => {
  const { main } = dashboard;
  const lease = await cluster.request('n1', 'POST', '/leases?ttlMs=600000');
  const { id } = LeaseGranted.parse(await lease.json());
  await cluster.request('n1', 'PUT', `/kv/workers/a?lease=${id}`, {});
  await cluster.request('n1', 'POST', `/locks/nightly?lease=${id}`, { host: 'a' });
  await dashboard.goTo('data/leases');
  await expect(main.getByRole('row', { name: `Lease ${id}` })).toContainText(
    'workers/a nightly lock, held by {"host":"a"}',
    { useInnerText: true },
  );
  expect(await accessibilityViolations(dashboard, ['data', 'data/leases', 'metrics'])).toEqual([]);
  await cluster.request('n1', 'DELETE', `/leases/${id}`);
});
