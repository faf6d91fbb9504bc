import { writeFile } from 'node:fs/promises';
import { animationOf, clickVisibly } from '../support/animation.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { images } from '../support/picture.js';
import { expect, ownClusterTest as test } from '../support/test.js';

// A README is about 900 px wide, so the text of a larger page would be too small.
test.use({ viewport: { width: 1024, height: 768 } });

test('films a write, a kill, the replay of the election and a restart for the README, in less than 2 MB', async ({
  dashboard,
  page,
}) => {
  const first = new ClusterPage(page);
  const replay = page.getByRole('region', { name: 'Replay' });
  const leaveTimeToRead = () => page.waitForTimeout(2_000);
  const type = (name: string, text: string) =>
    dashboard.keyForm.getByRole('textbox', { name }).pressSequentially(text, { delay: 100 });
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await expect(first.logs).toContainText('no-op');
  await first.settled();

  const gif = await animationOf(page, async () => {
    await type('Key', 'city');
    await type('Value', 'Lima');
    await clickVisibly(first.button('Write'));
    await expect(
      first.logs.locator('[data-cell="applied"]').filter({ hasText: 'Lima' }),
    ).toHaveCount(3);
    await leaveTimeToRead();

    await clickVisibly(first.button(`Kill ${leader}`));
    await dashboard.leaderAfter(leader);
    await leaveTimeToRead();
    await clickVisibly(first.button('Replay the election'));
    await expect(replay).toBeVisible();
    await expect(replay).toHaveCount(0);

    await clickVisibly(first.button(`Start ${leader}`).first());
    await dashboard.expectHealthy();
    await leaveTimeToRead();
  });
  expect(gif.length).toBeLessThan(2_000_000);
  await writeFile(`${images}dashboard.gif`, gif);
});
