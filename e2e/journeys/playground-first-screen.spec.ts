import { expect, type Page } from '@playwright/test';
import { Dashboard } from '../support/dashboard.js';
import { pageTest as test } from '../support/page-test.js';
import { button } from '../support/pages/lessons.js';
import { replayElection, replayOn, watchReplayOfKill } from '../support/pages/replay.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

async function open(page: Page): Promise<Dashboard> {
  const playground = new Dashboard(page, server.url);
  await playground.open();
  await playground.expectHealthy('n1');
  await expect(button(page, 'Stop time')).toBeEnabled();
  return playground;
}

test('the playground replays an election with captions, and time runs afterwards only if it ran before', async ({
  page,
}) => {
  const playground = await open(page);
  await button(page, 'Kill n1').click();
  const winner = await playground.leaderAfter('n1');
  await replayElection(page, winner);
  await watchReplayOfKill(page, 'n1', winner);

  await button(page, 'Stop time').click();
  await expect(button(page, 'Run')).toBeVisible();
  await button(page, 'Replay the election').click();
  await expect(replayOn(page)).toBeVisible();
  await button(page, 'Back to live').click();
  // The worker handles commands in order, so the result of the step follows any command to run.
  await button(page, 'Step').click();
  await expect(
    page.getByRole('region', { name: 'Playground' }).getByRole('status'),
  ).not.toBeEmpty();
  await expect(button(page, 'Run')).toBeVisible();
});

test('each button of the first screen changes the page without an error', async ({ page }) => {
  test.slow();
  // Otherwise each visit would continue the run of the one before it.
  await page.addInitScript(() => sessionStorage.clear());
  // While time is stopped, only the click can change the page.
  async function openStopped(): Promise<void> {
    await open(page);
    await button(page, 'Stop time').click();
    await expect(button(page, 'Run')).toBeVisible();
    await page.getByLabel('Key', { exact: true }).fill('colour');
  }
  const shown = async () => page.url() + (await page.locator('body').ariaSnapshot());

  await openStopped();
  const names = [...(await shown()).matchAll(/button "([^"]+)"(?! \[disabled)/g)]
    .map(([, name]) => name!)
    // Only the keyboard reaches the buttons of messages and timers, which differ in each run.
    .filter((name) => !/→|^Let the timer/.test(name));
  expect(names.length).toBeGreaterThan(20);
  for (const name of names) {
    await test.step(name, async () => {
      await openStopped();
      const before = await shown();
      await button(page, name).first().click();
      await expect.poll(shown).not.toBe(before);
      await expect(page.getByRole('alert')).toHaveCount(0);
    });
  }
});
