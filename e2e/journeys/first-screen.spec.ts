import type { Locator } from '@playwright/test';
import { ClusterPage, screens } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test('a visitor adds a node, writes a key, kills the leader and starts it again without scrolling', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  const first = new ClusterPage(page);

  async function clickInSight(control: Locator): Promise<void> {
    for (const screen of [screens.desktop, screens.laptop]) {
      await page.setViewportSize(screen);
      for (const part of [control, first.ring, first.logs]) {
        await expect(part).toBeInViewport({ ratio: 1 });
      }
    }
    await control.click();
  }

  await dashboard.expectHealthy();
  await clickInSight(first.button('Add a node'));
  await expect(first.node('n4')).toHaveAccessibleName(/Follower/);

  await page.getByRole('textbox', { name: 'Key', exact: true }).fill('colour');
  await page.getByRole('textbox', { name: 'Value' }).fill('red');
  await clickInSight(first.button('Write'));
  await expect.poll(() => cluster.get('n4', 'colour')).toBe('red');

  const leader = await dashboard.leader();
  await clickInSight(first.button(`Kill ${leader}`));
  await clickInSight(first.button(`Confirm kill ${leader}`));
  await expect(first.node(leader)).toHaveAccessibleName(/Down/);
  await dashboard.leaderAfter(leader);

  await clickInSight(first.button(`Start ${leader}`));
  await expect(first.node(leader)).toHaveAccessibleName(/Follower/);
  await dashboard.expectHealthy();
});
