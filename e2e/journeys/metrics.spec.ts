import { Dashboard } from '../support/dashboard.js';
import { expect, ownClusterTest as test } from '../support/test.js';

test('the charts show a write from before the page was loaded', async ({ page, cluster }) => {
  await cluster.set('n1', 'earlier', 'yes');
  const dashboard = new Dashboard(page, cluster.url);
  await dashboard.open();
  await dashboard.goTo('metrics');
  const chart = page.getByRole('img', {
    name: /^Write latency: Highest of all nodes \S+, at most \d/,
  });
  await expect(chart).toBeVisible();
  await page.reload();
  await expect(chart).toBeVisible();
});
