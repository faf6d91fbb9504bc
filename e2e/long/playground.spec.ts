import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { build } from 'vite';
import { StaticServer } from '../support/static-server.js';

const root = fileURLToPath(new URL('../../apps/playground', import.meta.url));
let server: StaticServer;

test.beforeAll(async () => {
  await build({ root, logLevel: 'warn' });
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

const leader = (page: Page) => page.locator('header [data-field=leader]');
const clusterTime = (page: Page) => page.getByRole('status', { name: 'Time since the start' });

async function events(page: Page): Promise<string> {
  await page.getByRole('link', { name: 'Overview' }).click();
  return page.getByRole('region', { name: 'Events' }).innerText();
}

test('a cluster in the tab survives its leader, and a link repeats the same run in another browser', async ({
  page,
  browser,
}) => {
  await page.goto(`${server.url}#/chaos`);
  await expect(leader(page)).toHaveText(/^n\d$/);
  const first = await leader(page).innerText();
  await page.getByRole('button', { name: `Kill ${first}` }).click();
  await page.getByRole('button', { name: /^Confirm/ }).click();
  await expect(leader(page)).not.toHaveText(first);
  await expect(leader(page)).toHaveText(/^n\d$/);
  await page.getByRole('button', { name: 'Pause cluster' }).click();
  await expect(page.getByRole('button', { name: 'Run cluster' })).toBeVisible();
  const told = await events(page);
  const time = await clusterTime(page).innerText();

  await page.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (text: string) => (document.title = text) },
    });
  });
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page).toHaveTitle(/run=/);
  const other = await (await browser.newContext()).newPage();
  await other.goto(await page.title());
  await expect(other.getByRole('button', { name: 'Run cluster' })).toBeEnabled();
  await expect(clusterTime(other)).toHaveText(time);
  expect(await events(other)).toBe(told);
});

test('a visitor goes back to a moment and continues differently', async ({ page }) => {
  await page.goto(`${server.url}#/chaos`);
  await expect(leader(page)).toHaveText(/^n\d$/);
  const first = await leader(page).innerText();
  const before = await clusterTime(page).innerText();
  await page.getByRole('button', { name: `Kill ${first}` }).click();
  await page.getByRole('button', { name: /^Confirm/ }).click();
  await expect(leader(page)).not.toHaveText(first);

  // The wall clock of each run starts at the same time.
  const moment = Date.UTC(2026, 0, 1, 12) + parseFloat(before) * 1_000;
  await page.goto(`${server.url}#/stage?t=${moment}`);
  await page.getByRole('button', { name: `Continue from ${before}` }).click();
  await expect(clusterTime(page)).toHaveText(before);
  await expect(leader(page)).toHaveText(first);
  await page.getByRole('button', { name: 'Run cluster' }).click();
  await expect(clusterTime(page)).not.toHaveText(before);
  await expect(page.getByRole('link', { name: 'Healthy: why?' })).toBeVisible();
});

test('a seed of the simulator runs in the page until it breaks a rule', async ({ page }) => {
  const read = (path: string) =>
    JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')) as object;
  const { version } = read('apps/playground/package.json') as { version: string };
  const planted = 'takes-refusals-for-votes';
  const seeds = read('libs/raft-sim/recorded-seeds.json') as Record<string, number>;
  await page.goto(
    `${server.url}?seed=${seeds[planted]}&planted=${planted}&pauseMs=1000&version=${version}#/stage`,
  );
  await expect(clusterTime(page)).toHaveText('1.000 s');
  const rules = page.getByRole('list', { name: 'Safety rules of Raft' });
  await expect(rules.getByText('✕')).toHaveCount(0);
  await page.getByRole('button', { name: 'Run cluster' }).click();
  await expect(rules.getByText('Broken at')).toContainText('Leader Completeness');
  await expect(page.getByRole('button', { name: 'Run cluster' })).toBeVisible();
});
