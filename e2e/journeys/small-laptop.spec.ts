import { ClusterPage, screens } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test.use({ viewport: screens.low, contextOptions: { reducedMotion: 'reduce' } });

test('in a low window, the ring, three logs and the latest events stay visible after a write and a partition', async ({
  dashboard,
}) => {
  const { page } = dashboard;
  const first = new ClusterPage(page);
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await dashboard.set('colour', 'blue');
  await first.split();
  await dashboard.leaderAfter(leader);
  const events = page.getByRole('list', { name: 'Events', exact: true }).getByRole('listitem');
  for (const part of [first.ring, first.logs, events.nth(0), events.nth(1)]) {
    await expect(part).toBeInViewport({ ratio: 1 });
  }
});

test('the example greeting=hello fits its log cell', async ({ dashboard, page }) => {
  await dashboard.expectHealthy();
  await dashboard.set('greeting', 'hello');
  const label = new ClusterPage(page).logs.getByText('greeting=hello').first();
  for (const screen of [screens.laptop, screens.desktop, { width: 1366, height: 768 }]) {
    await page.setViewportSize(screen);
    await expect.poll(() => label.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
  }
});
