import { writeFile } from 'node:fs/promises';
import { animationOf, clickVisibly } from '../support/animation.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { images } from '../support/picture.js';
import { expect, ownClusterTest as test } from '../support/test.js';

// A README is about 900 px wide, so the text of a larger page would be too small.
test.use({ viewport: { width: 1024, height: 768 } });

test('films a write, a failover and a restart for the README, in less than 2 MB', async ({
  cluster,
  dashboard,
  page,
}) => {
  const first = new ClusterPage(page);
  const leaveTimeToRead = () => page.waitForTimeout(2_000);
  const type = (name: string, text: string) =>
    dashboard.keyForm.getByRole('textbox', { name }).pressSequentially(text, { delay: 100 });
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await expect(first.logs).toContainText('no-op');

  /** An election takes only a frame or two, so the page replays it within about four seconds. */
  async function replayElectionOf(winner: string): Promise<void> {
    const events = await cluster.events(winner);
    const from = events.findLast(
      ({ type, preVote }) => type === 'election-started' && preVote,
    )!.time;
    const to = events.findLast(({ type }) => type === 'election-won')!.time;
    const slower = [100, 50, 20, 10].find((factor) => (to - from) * factor < 4_000) ?? 5;
    await dashboard.goTo(`cluster?who=${leader}&t=${from}`);
    await page.getByRole('combobox', { name: 'Speed' }).selectOption(`1/${slower}×`);
    await clickVisibly(first.button(/^Play/));
    await expect(first.node(winner)).toHaveAccessibleName(/Leader/);
    await clickVisibly(first.button('Back to live'));
  }

  const gif = await animationOf(page, async () => {
    await type('Key', 'city');
    await type('Value', 'Lima');
    await clickVisibly(first.button('Write'));
    await expect(first.logs.getByTitle(/and applied/).filter({ hasText: 'Lima' })).toHaveCount(3);
    await leaveTimeToRead();

    await clickVisibly(first.button(`Kill ${leader}`));
    await clickVisibly(first.button(`Confirm kill ${leader}`));
    const winner = await dashboard.leaderAfter(leader);
    await leaveTimeToRead();
    await replayElectionOf(winner);

    await clickVisibly(first.button(`Start ${leader}`).first());
    await dashboard.expectHealthy();
    await leaveTimeToRead();
  });
  expect(gif.length).toBeLessThan(2_000_000);
  await writeFile(`${images}dashboard.gif`, gif);
});
