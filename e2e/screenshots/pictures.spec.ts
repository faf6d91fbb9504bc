import { ClusterPage, screens } from '../support/pages/cluster.js';
import { picture } from '../support/picture.js';
import { expect, ownClusterTest as test } from '../support/test.js';
import { Writer } from '../support/writer.js';

test('takes the screenshots of the documentation on a cluster with several failures', async ({
  cluster,
  dashboard,
}) => {
  test.slow();
  const { page, main } = dashboard;
  const first = new ClusterPage(page);
  await page.setViewportSize(screens.desktop);
  await dashboard.expectHealthy();

  await test.step('Cluster after a failover', async () => {
    for (const id of ['n4', 'n5']) await first.addNode(id);
    const leader = await dashboard.leader();
    await cluster.set(leader, 'greeting', 'hello');
    await cluster.set(leader, 'colour', 'red');
    await expect(
      first.logs.locator('[data-cell="applied"]').filter({ hasText: 'red' }),
    ).toHaveCount(5);
    await cluster.act(leader, 'kill');
    const next = await dashboard.leaderAfter(leader);
    await cluster.set(next, 'colour', 'blue');
    await cluster.act(leader, 'start');
    await dashboard.expectHealthy();
    await page.getByRole('textbox', { name: 'Key', exact: true }).fill('city');
    await page.getByRole('textbox', { name: 'Value' }).fill('Lima');
    await first.button('Write').click();
    await expect(
      first.logs.locator('[data-cell="applied"]').filter({ hasText: 'Lima' }),
    ).toHaveCount(5);
    await first.settled();
    await picture(page, 'dashboard');
  });

  await test.step('A partition', async () => {
    const leader = await dashboard.leader();
    await first.split();
    await cluster.set(await dashboard.leaderAfter(leader), 'colour', 'green');
    await expect(
      first.logs.locator('[data-cell="applied"]').filter({ hasText: 'green' }),
    ).toHaveCount(3);
    await expect(first.node(leader)).toHaveAccessibleName(/Pre-candidate/);
    await first.settled();
    await picture(page, 'partition');
    await first.healAll();
    await dashboard.expectHealthy();
  });

  await test.step('The other pages', async () => {
    await cluster.set('n1', 'shop/cart/17', '{"items": [{"id": 7, "count": 2}], "paid": false}');
    await cluster.set('n1', 'shop/cart/18', '{"items": []}');
    await cluster.request('n1', 'PUT', '/limits?prefix=shop/&size=1KiB');
    await dashboard.goTo('data?key=shop/cart/17');
    await expect(main.getByRole('button', { name: '1 prefix limit' })).toBeVisible();
    await expect(main.getByRole('group', { name: 'Value' })).toContainText('"paid"');
    await expect(main.getByRole('tree')).toContainText('"paid"');
    await picture(page, 'data');
    await cluster.request('n1', 'DELETE', '/limits?prefix=shop/');
    await dashboard.goTo('nodes');
    await picture(page, 'nodes');
    await dashboard.goTo('cluster?lanes=open');
    await first.settled();
    await picture(page, 'lanes');
    await dashboard.goTo('metrics');
    const writer = new Writer(cluster, ['n1', 'n2', 'n3'], { pauseMs: 20 });
    await expect.poll(() => writer.acknowledged).toBeGreaterThan(400);
    await picture(page, 'metrics');
    await writer.stop();
  });
});
