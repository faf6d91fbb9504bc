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

test('in a low window, the text of four and of five logs fits its cells', async ({
  dashboard,
  page,
}) => {
  const first = new ClusterPage(page);
  await dashboard.expectHealthy();
  for (const id of ['n4', 'n5']) {
    await first.addNode(id);
    const labels = first.logs.locator(`[data-entry^="${id}:"] b`).filter({ hasText: '⚙' });
    await expect(labels.last()).toContainText(`${id} votes`);
    const cut = await labels.evaluateAll((all) =>
      all
        .filter(
          (it) =>
            it.scrollWidth > it.clientWidth ||
            it.getBoundingClientRect().height < parseFloat(getComputedStyle(it).lineHeight) - 0.5,
        )
        .map((it) => it.textContent),
    );
    expect(cut, id).toEqual([]);
  }
});

test('the title of the cluster’s card takes no line from the events, also during a join', async ({
  dashboard,
  page,
}) => {
  const first = new ClusterPage(page);
  await dashboard.expectHealthy();
  const header = page.locator('header', { has: first.button('Partition') });
  const titleHeight = () =>
    header.evaluate((it) => it.clientHeight - it.lastElementChild!.clientHeight);
  for (const screen of [screens.laptop, screens.desktop, screens.low]) {
    await page.setViewportSize(screen);
    expect(await titleHeight(), `${screen.width} px`).toBe(0);
  }
  await expect(header.getByRole('heading', { name: 'Cluster' })).toBeVisible();
  // The request gets no response, so the button keeps its longer label.
  await page.route('**/api/nodes', () => undefined);
  await first.button('Join a node').click();
  await first.button('Join').click();
  await expect(header).toContainText('Joining a node…');
  expect(await titleHeight()).toBe(0);
});
