import { expect, test } from '../support/test.js';

test('the command palette can open a page and take a snapshot', async ({ cluster, dashboard }) => {
  await dashboard.expectHealthy();
  await dashboard.choose('go to metrics');
  await expect(dashboard.main).toHaveAttribute('data-page', 'metrics');

  await cluster.set('n1', 'to be kept', 'in a snapshot');
  const before = (await cluster.status('n1'))?.snapshotIndex ?? 0;
  await dashboard.choose('take a snapshot on n1');
  await expect
    .poll(async () => (await cluster.status('n1'))?.snapshotIndex)
    .toBeGreaterThan(before);
});

test('the first Esc closes the palette, also when it contains text', async ({ dashboard }) => {
  const { page } = dashboard;
  await page.getByRole('button', { name: 'Search all actions' }).click();
  await page.getByRole('combobox', { name: 'Search all actions' }).fill('kill');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('the Lessons button opens the playground', async ({ dashboard }) => {
  const { banner, page } = dashboard;
  await banner.getByRole('link', { name: 'Lessons' }).click();
  await expect(page).toHaveURL(/\/playground\/\?lesson/);
});
