import { expect, test } from '../support/test.js';

test('a node added on the dashboard receives all keys as a learner and can be promoted', async ({
  cluster,
  dashboard,
}) => {
  const { main, page } = dashboard;
  await dashboard.expectHealthy();
  expect((await cluster.set('n1', 'before', 'n4 was here')).status).toBe(200);
  await dashboard.goTo('nodes');
  await main.getByRole('button', { name: 'Add a node…' }).click();
  const wizard = main.getByRole('dialog', { name: 'Add a node' });
  await wizard.getByRole('button', { name: 'Start a new node' }).click();
  await expect(wizard).toContainText('n4 answers. It belongs to no cluster and can join.');
  await wizard.getByRole('checkbox', { name: 'Keep as learner' }).check();
  await wizard.getByRole('button', { name: 'Join n4' }).click();
  await expect.poll(() => cluster.get('n4', 'before')).toBe('n4 was here');

  const row = main.getByRole('row').filter({ has: page.getByRole('link', { name: 'n4' }) });
  await expect(row).toHaveAttribute('data-membership', 'learner');
  await row.getByRole('button', { name: 'Promote n4' }).click();
  await page.getByRole('button', { name: 'Confirm promote n4' }).click();
  await expect(row).toHaveAttribute('data-membership', 'voter');
  await dashboard.expectHealthy();
  await expect(main.getByText('4 of 4 voters working, 3 needed.')).toBeVisible();
});
