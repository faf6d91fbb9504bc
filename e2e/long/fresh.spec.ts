import { expect, ownClusterTest } from '../support/test.js';

ownClusterTest(
  'an open dashboard starts over when its cluster is replaced by a fresh one',
  async ({ cluster, dashboard, page }) => {
    await dashboard.expectHealthy();
    for (let i = 0; i < 3; i++) await cluster.transfer();
    for (let i = 0; i < 20; i++) await cluster.set('n1', 'old', `${i}`);
    await dashboard.goTo('data');
    await expect(page.getByRole('treeitem')).toHaveText([/old/]);

    await Promise.all([cluster.startFresh(), page.getByText('This is a new cluster.').waitFor()]);
    await cluster.set('n1', 'new', '1');
    await dashboard.expectHealthy((await cluster.leader()) ?? '');
    await expect(page.getByRole('treeitem')).toHaveText([/new/]);
    await dashboard.goTo('cluster');
    await dashboard.set('colour', 'blue');
    expect(await cluster.get('n2', 'colour')).toBe('blue');
    await expect(dashboard.main).toContainText('leads term');
    await expect(dashboard.main).not.toContainText('transferred leadership');
  },
);
