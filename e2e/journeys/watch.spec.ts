import { expect, ownClusterTest } from '../support/test.js';

// In the shared cluster, an earlier test may have moved the leadership without an election.
ownClusterTest(
  'the dashboard shows the three nodes, the leader, the failure tolerance and the election',
  async ({ cluster, dashboard }) => {
    const leader = (await cluster.leader()) ?? '';
    await dashboard.expectHealthy(leader);
    const events = dashboard.page.getByRole('list', { name: 'Events' });
    await expect(events.getByText(`${leader} leads`).first()).toBeVisible();
    await expect(dashboard.main.locator('[data-field="tolerance"]')).toHaveText(
      'Tolerates 1 failure.',
    );
    for (const id of ['n1', 'n2', 'n3']) {
      await dashboard.openNode(id);
      const panel = dashboard.panel(id);
      await expect(panel).toHaveAttribute('data-liveness', 'live');
      await expect(panel.locator('[data-field="role"]')).toHaveText(
        id === leader ? 'Leader' : 'Follower',
      );
    }
  },
);
