import { ClusterPage } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test('a key with a TTL pushes no write out of sight, and the feed names keys', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  await page.setViewportSize({ width: 390, height: 664 });
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await cluster.request(leader, 'PUT', '/kv/session?ttlMs=600000', {});
  await cluster.set(leader, 'alice', '1');
  const { logs } = new ClusterPage(page);
  await expect(dashboard.main).toContainText(/“alice” (was|were) written/);
  await expect(logs).toContainText(/◷ ×\d\d/);
  await page.reload();
  await expect(logs.getByText('alice=1')).toHaveCount(3);
});

test('Nodes names the cluster, and the bar names the simulation and leads back', async ({
  cluster,
  dashboard,
}) => {
  const { page, banner } = dashboard;
  await dashboard.expectHealthy();
  const name = (await cluster.status('n1'))!.clusterId!.slice(0, 8);
  await expect(banner).not.toContainText(name);
  await dashboard.goTo('nodes');
  await expect(dashboard.main).toContainText(name);
  await banner.getByRole('link', { name: 'Lessons' }).click();
  await expect(banner).toContainText('Simulation');
  await expect(page).toHaveTitle(/Simulation/);
  await banner.getByRole('link', { name: 'To your cluster' }).click();
  await expect(page).toHaveTitle(new RegExp(`^Nodes · ${name}`));
});

test('a write whose condition fails is shown without an effect, and with the reason', async ({
  cluster,
  dashboard,
}) => {
  const leader = await dashboard.leader();
  await cluster.set(leader, 'other', 'theirs');
  const operations = [{ type: 'set', key: 'other', value: 'mine', ifNoneMatch: '*' }];
  await cluster.request(leader, 'POST', '/batch', { operations });
  const squares = dashboard.page.getByTestId('logs').locator('[data-entry]');
  const refused = squares.filter({ hasText: 'other=mine' });
  await expect(refused).toHaveText(Array.from({ length: 3 }, () => /no effect/));
  await expect(squares.filter({ hasText: 'no effect' }).getByText('other=theirs')).toHaveCount(0);
  await refused.first().click();
  await expect(dashboard.inspector('Entry')).toContainText('No effect: its condition failed');
  await expect(dashboard.inspector('Entry')).toContainText("'other' does not exist");
});
