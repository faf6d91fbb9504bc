import { LeaseGranted } from '@quorate/contract';
import { expect, test } from '../support/test.js';

test('a key counts down and disappears when it expires', async ({ cluster, dashboard, page }) => {
  await dashboard.goTo('data');
  await page.getByRole('button', { name: 'New key' }).click();
  await page.getByRole('textbox', { name: 'Key' }).fill('sessions/a');
  await page.getByLabel('Expires').selectOption('after');
  await page.getByLabel('Time to live').fill('30');
  await page.getByLabel('Unit').selectOption('minutes');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByRole('treeitem', { selected: true })).toContainText('in 29 min');
  await expect(page.locator('[data-field="expiry"]')).toContainText('in 29 min');

  await cluster.request('n2', 'PUT', '/kv/sessions/a?ttlMs=500', {});
  await expect(page.getByText('There is no such key.')).toBeVisible();
  await expect(page.getByRole('treeitem')).toHaveCount(0);
});

test('a released lock goes to its waiter, and ends with the revoked lease', async ({
  cluster,
  dashboard,
  page,
}) => {
  const acquire = async (worker: string) => {
    const lease = await cluster.request('n1', 'POST', '/leases?ttlMs=600000');
    const { id } = LeaseGranted.parse(await lease.json());
    await cluster.request('n1', 'POST', `/locks/jobs/report?lease=${id}`, { worker });
  };
  const confirm = async (name: string) => {
    await page.getByRole('button', { name }).click();
    await page.getByRole('dialog').getByRole('button', { name }).click();
  };
  await dashboard.goTo('data/locks');
  await acquire('first');
  const granted = acquire('second');
  const row = page.getByRole('row', { name: 'jobs/report' });
  await expect(row.locator('[data-field="waiters"]')).toContainText('second');
  await expect(row).toContainText('first');

  await confirm('Release');
  await granted;
  await expect(row.locator('[data-field="holder"]')).toContainText('second');
  await expect(row.locator('[data-field="waiters"]')).toHaveText('0');

  await row.getByRole('link').click();
  await confirm('Revoke');
  await expect(page.getByTestId('lease')).toContainText('This lease has ended');
  await page.getByRole('link', { name: 'Locks' }).click();
  await expect(page.getByText('No lock is held.')).toBeVisible();
});
