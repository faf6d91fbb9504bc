import { accessibilityViolations } from '../support/accessibility.js';
import { ClusterPage, screens } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test('clicks on the ring choose the sides of a partition, and another page can heal it', async ({
  cluster,
  dashboard,
}) => {
  const first = new ClusterPage(dashboard.page);
  await dashboard.expectHealthy();
  const [leader, follower] = [await dashboard.leader(), await dashboard.follower()];
  await first.button('Partition').click();
  await first.node(follower).click();
  await first.node(leader).click();
  await expect(first.plan).toContainText(`Partition ${follower} from`);
  await expect(first.plan).toContainText(`${leader} leads now and keeps its quorum.`);
  await first.button(/^Apply: /).click();

  await dashboard.expectHealth('at-risk');
  await expect.poll(async () => (await cluster.status(follower))?.faults).toHaveLength(2);

  await dashboard.goTo('data');
  await expect(first.faults).toContainText(`${follower} is cut off from`);
  await first.healAll();
  expect((await cluster.status(follower))?.faults).toEqual([]);
  await dashboard.expectHealthy();
});

test('a leader can be isolated and reconnected with the keyboard only', async ({
  cluster,
  dashboard,
}) => {
  const first = new ClusterPage(dashboard.page);
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await first.button('Partition').press('Enter');
  await expect(first.plan).toBeFocused();
  await expect(first.plan).toContainText(`${leader} leads now and will be cut off`);
  await first.button(/^Apply: /).press('Enter');

  const next = await dashboard.leaderAfter(leader);
  await expect(first.divider).toHaveCount(1);
  await dashboard.main.press('h');
  await expect(first.divider).toHaveCount(0);
  await dashboard.expectHealthy(next);
  await expect.poll(async () => (await cluster.status(leader))?.leader?.id).toBe(next);
});

test('seven split nodes, their logs and the preview of a fault fit a laptop and are accessible', async ({
  dashboard,
}) => {
  const { page } = dashboard;
  const first = new ClusterPage(page);
  await page.setViewportSize(screens.laptop);
  await dashboard.expectHealthy();
  for (const id of ['n4', 'n5', 'n6', 'n7']) await first.addNode(id);
  const leader = await dashboard.leader();
  await first.split();
  await dashboard.leaderAfter(leader);
  const preview = 'cluster?link=n1>n2&effect=flap:500:500';
  await dashboard.goTo(preview);
  for (const part of [first.ring, first.logs, first.button(/^Apply: /)]) {
    await expect(part).toBeInViewport({ ratio: 1 });
  }
  expect(await accessibilityViolations(dashboard, [preview, 'cluster'])).toEqual([]);
  await page.setViewportSize(screens.phone);
  await expect.poll(() => dashboard.overflow()).toBe(0);
});
