import { accessibilityViolations, pages } from '../support/accessibility.js';
import { expect, ownClusterTest, test } from '../support/test.js';

test('no page has an accessibility violation while the cluster is healthy', async ({
  dashboard,
}) => {
  await dashboard.expectHealthy();
  expect(await accessibilityViolations(dashboard)).toEqual([]);
});

test('no page has an accessibility violation while the cluster has no quorum', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  for (const id of ['n1', 'n2']) await cluster.act(id, 'kill');
  await dashboard.expectHealth('quorum-lost');
  expect(await accessibilityViolations(dashboard)).toEqual([]);
});

ownClusterTest(
  'no page has an accessibility violation while the dashboard is disconnected',
  async ({ cluster, dashboard }) => {
    await dashboard.expectHealthy();
    // Load the code of all pages while the supervisor still runs.
    for (const name of pages) await dashboard.goTo(name);
    await cluster.end();
    await dashboard.expectHealth('disconnected');
    expect(await accessibilityViolations(dashboard)).toEqual([]);
  },
);

test('a node can be killed with the keyboard only', async ({ dashboard }) => {
  await dashboard.expectHealthy();
  const follower = await dashboard.follower();
  await dashboard.openNode(follower);
  const panel = dashboard.panel(follower);
  await panel.getByRole('button', { name: `Kill ${follower}` }).focus();
  await dashboard.page.keyboard.press('Enter');
  await expect(panel).toHaveAttribute('data-liveness', 'dead');
});
