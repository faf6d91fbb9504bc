import { electionFile } from '../support/recorded.js';
import { StaticServer } from '../support/static-server.js';
import { expect, ownClusterTest, test } from '../support/test.js';

test('a link with a time and a node opens the dashboard at that time with that node', async ({
  dashboard,
}) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  await dashboard.goTo('cluster?who=n1');
  const scrubber = page.getByRole('slider', { name: 'Time shown' });
  // A step back could lead to the time before the page knew any node.
  await page.getByRole('button', { name: 'Pause playback' }).click();
  await expect(page).toHaveURL(/[?&]t=\d+/);
  const moment = await scrubber.getAttribute('aria-valuetext');
  const link = page.url();
  await page
    .getByRole('region', { name: 'Time' })
    .getByRole('button', { name: 'Back to live' })
    .click();
  await expect(page).not.toHaveURL(/[?&]t=\d+/);
  await dashboard.goTo('nodes');

  await page.evaluate((url) => (location.href = url), link);
  await expect(scrubber).toHaveAttribute('aria-valuetext', moment ?? '');
  await expect(page.getByRole('group', { name: 'Selected node' })).toContainText('n1');
});

ownClusterTest(
  'a saved recording shows the same timeline as the live cluster, including a failover',
  async ({ cluster, dashboard }, testInfo) => {
    const { page } = dashboard;
    await dashboard.expectHealthy();
    const first = await dashboard.leader();
    await cluster.act(first, 'kill');
    const second = await dashboard.leaderAfter(first);
    await cluster.act(first, 'start');
    await dashboard.expectHealthy(second);
    await page.getByRole('button', { name: 'Timeline' }).click();
    const lanes = page.getByRole('region', { name: 'Timeline' });
    async function expectFailover(): Promise<void> {
      for (const name of [`${first} killed`, `${first} is down`, `${second} leads term`]) {
        await expect(lanes.getByRole('img', { name })).toBeVisible();
      }
    }
    await expectFailover();

    await page.getByRole('button', { name: 'Save a recording' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    const file = testInfo.outputPath('now.raftrec');
    await (await download).saveAs(file);

    await dashboard.openRecording(file);
    const banner = page.getByText('This is a recording of cluster');
    await expect(page).toHaveURL(/[?&]t=\d+/);
    await expectFailover();
    await page.getByRole('button', { name: 'Back to the live cluster' }).click();
    await expect(banner).toHaveCount(0);
    await expect(page).not.toHaveURL(/[?&]t=\d+/);
  },
);

test('the dashboard opens a recording from a static server, without cluster and supervisor', async ({
  page,
}) => {
  const server = await StaticServer.start();
  try {
    await page.goto(`${server.url}#/cluster?lanes=open`);
    await expect(page.getByText('No cluster is responding.')).toBeVisible();
    const chooser = page.waitForEvent('filechooser');
    await page
      .getByRole('region', { name: 'Open a recording' })
      .getByRole('button', { name: 'Open a recording' })
      .click();
    await (await chooser).setFiles(electionFile);
    await expect(page.getByText('This is a recording of cluster')).toBeVisible();
    await expect(page.getByRole('img', { name: 'n1 is down' })).toBeVisible();

    const scrubber = page.getByRole('slider', { name: 'Time shown' });
    await scrubber.focus();
    await page.keyboard.press('End');
    await expect(scrubber).toHaveAttribute('aria-valuetext', /term \d+, n\d leads/);
    const atEnd = await scrubber.getAttribute('aria-valuetext');
    await page.keyboard.press('Home');
    await expect(scrubber).not.toHaveAttribute('aria-valuetext', atEnd ?? '');
  } finally {
    await server.stop();
  }
});
