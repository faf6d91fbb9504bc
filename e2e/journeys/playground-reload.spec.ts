import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { pageTest as test } from '../support/page-test.js';
import { button, choose, panel, stop } from '../support/pages/lessons.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

const clock = (page: Page) => page.getByRole('timer');
const start = (page: Page) => button(page, 'Start n1').first();

async function stopTime(page: Page): Promise<void> {
  await button(page, 'Stop time').click();
  await expect(button(page, 'Run')).toBeEnabled();
}

test('a run returns after a reload, a lesson, another site and a new visit, until New cluster', async ({
  page,
}) => {
  await page.goto(server.url);
  await button(page, 'Kill n1').click();
  await expect(start(page)).toBeVisible();
  await stopTime(page);
  await page.getByLabel('Speed').selectOption('10×');
  const time = await clock(page).innerText();
  async function expectRun(): Promise<void> {
    await expect(clock(page)).toHaveText(time);
    await expect(start(page)).toBeVisible();
    await expect(button(page, 'Run')).toBeEnabled();
    await expect(page.getByLabel('Speed')).toHaveValue('10');
  }
  await page.reload();
  await expectRun();

  await button(page, 'Lessons').click();
  await button(page, 'Start lesson 1').click();
  await expect(stop(page, 0)).toBeVisible();
  await page.goBack();
  await expect(button(page, 'Start lesson 1')).toBeVisible();
  await page.goBack();
  await expectRun();

  await page.goto('about:blank');
  await page.goBack();
  await expectRun();

  await page.goto('about:blank');
  await page.goto(server.url);
  await expectRun();

  const stored = await page.evaluate(() => Object.entries<string>(sessionStorage));
  await button(page, 'Link and new cluster').click();
  await button(page, 'New cluster').click();
  await expect(button(page, 'Kill n1')).toBeVisible();

  // Playwright disables the back/forward cache. A page from it finds what a later page has stored.
  await page.evaluate((items) => {
    dispatchEvent(new Event('pagehide'));
    for (const [name, text] of items) sessionStorage.setItem(name, text);
    dispatchEvent(new Event('pageshow'));
  }, stored);
  await expectRun();
});

test('a link shows the Events of its run, and keeps what the visitor adds beside their own run', async ({
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(server.url);
  await button(page, 'Kill n1').click();
  const events = page.getByRole('region', { name: 'Events' });
  await expect(events).toContainText('elected after');
  await stopTime(page);
  const [time, lines] = [await clock(page).innerText(), await events.textContent()];
  await button(page, 'Link and new cluster').click();
  await button(page, 'Copy link').click();
  await expect(page.getByText('The link is copied')).toBeVisible();
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(clock(page)).toHaveText(time);
  await expect(events).toHaveText(lines ?? '');
  await button(page, 'Run').click();
  await start(page).click();
  const stored = () => page.evaluate(() => Object.values(sessionStorage).join());
  await expect.poll(stored).toContain('/n1/start');
  await expect(page).not.toHaveURL(/replay=/);
  await page.reload();
  await expect(events).toContainText(/n1 (was re)?started/);
  await expect(button(page, 'Stop time')).toBeEnabled();

  await page.goto(server.url);
  await expect(clock(page)).toHaveText(time);
  await expect(events).toHaveText(lines ?? '');
});

/** A link to a run of 20 seconds, in which n2 restarts. */
function linkTo(seed: number): string {
  const file = new URL('../../libs/raft-sim/replay-version.json', import.meta.url);
  const { version } = JSON.parse(readFileSync(file, 'utf8')) as { version: string };
  const path = '/api/nodes/n2/restart';
  const request = { node: null, method: 'POST', path, headers: {}, body: null };
  const actions = [{ at: 2_000, type: 'request', request }];
  const run = JSON.stringify({ version, seed, fault: null, actions, until: 20_000 });
  return `${server.url}?replay=${gzipSync(run).toString('base64url')}`;
}

test('the first change in a link makes a copy, which no other link or new cluster replaces', async ({
  page,
}) => {
  await page.goto(`${linkTo(1)}#/cluster?t=${Date.UTC(2026, 0, 1, 12) + 10_000}`);
  await button(page, 'Continue from 10.000 s').click();
  await expect(clock(page)).toHaveText('10.000 s');
  await page.reload();
  await expect(clock(page)).toHaveText('10.000 s');

  await page.goto(linkTo(2));
  await expect(clock(page)).toHaveText('20.000 s');
  await button(page, 'Run').click();
  await expect(clock(page)).not.toHaveText('20.000 s');
  await stopTime(page);
  const time = await clock(page).innerText();
  await page.reload();
  await expect(clock(page)).toHaveText(time);

  await button(page, 'Link and new cluster').click();
  await button(page, 'New cluster').click();
  await expect(button(page, 'Stop time')).toBeEnabled();
  await page.goBack();
  await expect(clock(page)).toHaveText(time);
  await page.goBack();
  await expect(clock(page)).toHaveText('10.000 s');
});

test('closing a lesson or Break Raft returns to the run that the visitor has left, also after a reload', async ({
  page,
}) => {
  await page.goto(server.url);
  await stopTime(page);
  await page.goto(linkTo(1));
  await expect(clock(page)).toHaveText('20.000 s');
  async function startLesson(): Promise<void> {
    await button(page, 'Lessons').click();
    await button(page, 'Start lesson 1').click();
    await expect(stop(page, 0)).toBeVisible();
  }
  await startLesson();
  await page.reload();
  await button(page, 'Close the lessons').click();
  await expect(clock(page)).toHaveText('20.000 s');

  await startLesson();
  await button(page, 'Link and new cluster').click();
  await button(page, 'New cluster').click();
  await button(page, 'Kill n1').click();
  await expect(start(page)).toBeVisible();
  await stopTime(page);
  const time = await clock(page).innerText();
  await button(page, 'Break Raft').click();
  await page.getByRole('button', { name: /Commit an old term/ }).click();
  await button(page, 'Close the lessons').click();
  await expect(clock(page)).toHaveText(time);
  await expect(start(page)).toBeVisible();
});

test('in another tab, the address of a copy says that the run is not there', async ({
  page,
  context,
}) => {
  const tabs = [page, await context.newPage()];
  for (const [at, tab] of tabs.entries()) {
    await tab.goto(linkTo(at + 1));
    await expect(clock(tab)).toHaveText('20.000 s');
    await button(tab, 'Run').click();
    await expect(tab).toHaveURL(/continued=/);
  }
  await page.goto(tabs[1]!.url());
  await expect(page.getByRole('alert').filter({ hasText: 'only another tab' })).toBeVisible();
  await expect(button(page, 'Kill n1')).toBeVisible();
  await expect(page).not.toHaveURL(/continued=/);
});

test('without a clipboard, a copied link stays in the address only until the run goes on', async ({
  page,
}) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await page.goto(server.url);
  await button(page, 'Link and new cluster').click();
  await button(page, 'Copy link').click();
  await expect(page).toHaveURL(/replay=/);
  await button(page, 'Run').click();
  await expect(page).not.toHaveURL(/replay=/);
  await button(page, 'Kill n1').click();
  await expect(start(page)).toBeVisible();
  await page.reload();
  await expect(page.getByRole('region', { name: 'Events' })).toContainText('n1 was killed');
});

test('a replayed run has the whole past of a restarted node, and a reload keeps a rewind', async ({
  page,
}) => {
  const link = linkTo(1);
  await page.goto(link);
  await expect(clock(page)).toHaveText('20.000 s');
  // The wall clock of each run starts at the same time.
  await page.goto(`${link}#/cluster?t=${Date.UTC(2026, 0, 1, 12) + 10_000}`);
  await expect(button(page, 'Continue from 10.000 s')).toBeVisible();
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters');
  await expect(page.getByTestId('verdict')).not.toContainText('does not report');
  await page.reload();
  await expect(button(page, 'Continue from 10.000 s')).toBeVisible();
});

test('the score of a lesson survives a reload, and a new attempt starts empty', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=split-vote`);
  await choose(page, 0, 'Neither');
  await expect(stop(page, 1)).toBeVisible();
  await page.reload();
  await choose(page, 1, 'n2');
  await expect(stop(page, 2)).toContainText('Correct: 1 of 2');

  await button(page, 'Try again').click();
  await expect(stop(page, 0)).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await choose(page, 1, 'n3');
  await expect(stop(page, 2)).toContainText('Correct: 1 of 2');

  await button(page, 'Try again').click();
  await choose(page, 0, 'Neither');
  await expect(stop(page, 1)).toBeVisible();
  await page.reload();
  await choose(page, 1, 'n3');
  await expect(stop(page, 2)).toContainText('Correct: 2 of 2');
  await button(page, 'Lessons').click();
  await expect(panel(page).getByRole('link', { name: /finished/ })).toHaveText([/Split vote/]);
});
