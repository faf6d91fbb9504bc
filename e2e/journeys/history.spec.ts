import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { connectNode } from '@quorate/client';
import { maxValueBytes } from '@quorate/contract';
import type { Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility.js';
import { Dashboard } from '../support/dashboard.js';
import { expect, test } from '../support/test.js';

const curl = (args: readonly string[], input?: Buffer) =>
  execFileSync('curl', ['--silent', '--fail', ...args], { input, maxBuffer: 2 * maxValueBytes });
const put = (url: string, value: Buffer) => curl(['-X', 'PUT', '--data-binary', '@-', url], value);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
/** The latest change whose row begins with these words. */
const change = (page: Page, words: string) =>
  page
    .locator('li summary')
    .filter({ hasText: new RegExp(`^${words}`) })
    .first();

test('a key that curl has overwritten and one that it has deleted come back byte for byte', async ({
  cluster,
  dashboard,
  page,
}) => {
  const folder = `${await cluster.urlOf('n1')}/kv/shop`;
  const text = Buffer.from('\ufeffname;price\r\ntea;4\r\ncafé;5\r\n');
  const binary = Buffer.concat([Buffer.of(0xff, 0), randomBytes(maxValueBytes - 2)]);
  put(`${folder}/prices`, text);
  put(`${folder}/logo`, binary);
  put(`${folder}/prices`, Buffer.from('\ufeffname;price\r\ntea;0\r\ncafé;5\r\n'));
  curl(['-X', 'DELETE', `${folder}/logo`]);

  await dashboard.goTo('data?key=shop/prices');
  await page.getByText('History', { exact: true }).click();
  await change(page, 'Overwritten').click();
  const difference = page.getByRole('region', { name: 'Current value and earlier' });
  await expect(difference.locator('tr.theirs')).toContainText('tea;0');
  await expect(difference.locator('tr.yours')).toContainText('tea;4');
  await button(page, 'Restore').click();
  await expect(button(page, 'Undo the change of shop/prices')).toBeInViewport();
  expect(curl([`${folder}/prices`])).toEqual(text);

  await button(page, 'shop/').click();
  await change(page, 'Deleted logo').click();
  await button(page, 'Restore').click();
  await expect(button(page, 'Undo the change of shop/logo')).toBeInViewport();
  expect(binary.equals(curl([`${folder}/logo`]))).toBe(true);

  await button(page, 'Undo the change of shop/logo').click();
  await expect.poll(() => cluster.get('n1', 'shop/logo')).toBeNull();

  await page.getByRole('checkbox').first().check();
  await change(page, 'Overwritten prices').click();
  await expect(difference).toBeVisible();
  expect(await accessibilityViolations(dashboard, ['data?prefix=shop/&history=open'])).toEqual([]);
});

test('a range of entries on two pages gives the undo command for the node that has them', async ({
  cluster,
  dashboard,
  page,
}) => {
  const url = await cluster.urlOf('n2');
  const db = connectNode(url);
  const indexes: number[] = [];
  for (let at = 0; at < 60; at++) indexes.push((await db.set(`bulk/${at}`, '0')).index);
  await dashboard.goTo('data?prefix=bulk/&node=n2&history=open');
  await page.getByRole('checkbox', { name: /bulk\/58$/ }).check();
  await button(page, 'Older').click();
  await page.getByRole('checkbox', { name: /bulk\/2$/ }).check();
  await expect(page.getByRole('region', { name: 'Undo command' }).locator('pre')).toHaveText(
    `npx quorate undo --prefix bulk/ --from ${indexes[2]} --to ${indexes[58]} --url ${url}`,
  );
});

test('the playground restores an earlier value', async ({ cluster, page }) => {
  const dashboard = new Dashboard(page, `${cluster.url}/playground/`);
  await dashboard.open();
  await dashboard.expectHealthy();
  await dashboard.set('city', 'Lima');
  await dashboard.set('city', 'Oslo');
  await dashboard.goTo('data');
  await page.getByText('Recent changes').click();
  await change(page, 'Overwritten city').click();
  await button(page, 'Restore').click();
  await expect(page.getByRole('treeitem')).toHaveText(['city Lima']);
  await expect(change(page, 'Overwritten city')).toContainText('was “Oslo”');
});
