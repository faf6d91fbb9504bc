import { ClusterPage } from '../support/pages/cluster.js';
import { expect, ownClusterTest as test } from '../support/test.js';

test('a window opened with all nodes down deletes no member, and recovers the keys', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  const dialog = page.getByRole('dialog');
  const recover = page.getByRole('button', { name: 'Recover the cluster' });
  const banner = page.getByRole('region', { name: 'Recovery' });
  const askToWipe = async (id: string, forecast: string) => {
    await cluster.act(id, 'kill');
    await dashboard.act(id, 'Wipe');
    await expect(dialog).toContainText(forecast);
  };
  const wipe = async (id: string, forecast: string) => {
    await askToWipe(id, forecast);
    await dialog.getByLabel(`Type ${id} to confirm`).fill(id);
    await dialog.getByRole('button', { name: `Confirm wipe ${id}` }).click();
    await expect.poll(async () => (await cluster.node(id)).clusterId).toBeNull();
  };
  await dashboard.expectHealthy();
  await dashboard.set('colour', 'red');
  expect(await cluster.get('n3', 'colour')).toBe('red');
  await wipe('n1', 'it copies the data from the cluster');

  await cluster.act('n2', 'kill');
  await dashboard.goTo('cluster');
  await page.getByRole('button', { name: 'How to repair' }).click();
  await expect(dialog).toContainText('Start n2 with its data.');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(recover).toBeHidden();

  await wipe('n2', 'the quorum is lost permanently');

  await cluster.act('n3', 'kill');
  await page.reload();
  await dashboard.expectHealth('quorum-lost');
  for (const id of ['n1', 'n3']) await expect(cluster.forget(id)).rejects.toThrow('is a member');
  await dashboard.goTo('cluster');
  await expect(recover).toBeVisible();

  await askToWipe('n3', 'the last copy');
  await expect(dashboard.panel('n3').locator('[aria-label="Delete node n3"]')).toHaveCount(0);
  await cluster.act('n3', 'start');
  await expect(dialog).toContainText('no longer available');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await cluster.act('n1', 'start');

  await dashboard.goTo('cluster');
  const events = page.getByRole('list', { name: 'Events' });
  await expect(events).toContainText(/n2 was wiped.*n1 was wiped/s);
  await expect(new ClusterPage(page).logs).not.toContainText('n2');
  await recover.click();
  await expect(dialog).toContainText(/writes can be lost.*leases end.*index jumps/);
  await dialog.getByLabel('Type recover to confirm').fill('recover');
  await dialog.getByRole('button', { name: 'Confirm recovery' }).click();
  await expect(banner).toContainText(/recovered from n3 at \d\d:\d\d/);
  await expect(page.getByTestId('verdict')).toContainText('n1 and n2 are rejoining');
  await expect(events).toContainText('The cluster was recovered from n3');
  await dashboard.expectHealthy();
  await expect(events).toContainText(/n1 joined as a voter.*recovered from n3.*stopped/s);
  await expect(events).not.toContainText(/(removed|empty).*recovered from n3/s);
  await expect(events).not.toContainText('restarted');
  await dashboard.askAt('n1');
  await expect(await dashboard.get('colour')).toHaveText('red');

  await cluster.act('n2', 'kill');
  await expect(banner).toBeHidden();
});
