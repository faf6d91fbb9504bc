import { expect } from '@playwright/test';
import { type Client, connectNode } from '@quorate/client';
import { eventually, freePorts } from '@quorate/test-kit';
import { accessibilityViolations } from '../support/accessibility.js';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';

const { newFolder, start } = ownPrograms();
const kibibytes = (count: number) => 'x'.repeat(count * 1024);
let url: string;
let db: Client;

test.beforeAll(async () => {
  const port = await freePorts(7);
  url = `http://127.0.0.1:${port}`;
  const ports = [`--port=${port}`, `--http-port=${port + 1}`, `--raft-port=${port + 4}`];
  start([supervisor, `--data-dir=${newFolder()}`, ...ports], { QUORATE_QUOTA: '1MiB' });
  db = connectNode(`http://127.0.0.1:${port + 1}`);
  await eventually(() => db.set('greeting', 'hello'));
});

test('the Data page follows the use of each limit, and the Cluster page warns of a full prefix', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await dashboard.goTo('data');
  const region = page.getByRole('region', { name: 'Prefix limits' });
  const summary = page.getByTestId('limits');
  const items = region.getByRole('listitem');
  await expect(page.getByRole('treeitem', { name: 'greeting' })).toBeVisible();
  await expect(summary).toBeHidden();

  await db.setLimit('cache/', '25%');
  await db.setLimit('jobs/', '100KiB');
  await db.set('jobs/1', kibibytes(79));
  await summary.getByRole('button', { name: '2 prefix limits' }).click();
  await expect(items).toHaveText([
    'cache/ 0 bytes of 256 KiB (0 %)',
    'jobs/ 79.1 KiB of 100 KiB (79 %)',
  ]);
  await db.set('jobs/2', kibibytes(1));
  await expect(items.first()).toHaveText('jobs/ Almost full 80.1 KiB of 100 KiB (80 %)');
  await expect(region).toContainText('quorate limit set');
  expect(await accessibilityViolations(dashboard, ['data?show=storage', 'data'])).toEqual([]);
  await expect(summary).toContainText('jobs/ is almost full');

  const warning = page.getByTestId('full-prefixes');
  await dashboard.goTo('cluster');
  await expect(warning).toBeHidden();
  await db.setLimit('jobs/', '40KiB');
  await expect(warning).toContainText('The prefix jobs/ is full');
  await warning.getByRole('link').click();
  await expect(items.first()).toHaveText('jobs/ Full 80.1 KiB of 40 KiB (200 %)');

  await region.getByRole('link', { name: 'jobs/' }).click();
  await expect(page.getByRole('button', { name: 'Delete all keys in jobs/…' })).toBeVisible();
  await db.removeLimit('cache/');
  await db.removeLimit('jobs/');
  await expect(summary).toBeHidden();
  await dashboard.goTo('cluster');
  await expect(warning).toBeHidden();
});

test('the warning about an almost full store names the largest folder, on both pages', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  const folder = page.getByTestId('largest-folder');
  await dashboard.open();
  await db.set('uploads/a', kibibytes(850));
  await expect(folder).toHaveText('Largest folder: uploads/ (850.1 KiB)');
  await folder.getByRole('link').click();
  await expect(page.getByRole('button', { name: 'Delete all keys in uploads/…' })).toBeVisible();
  await expect(folder).toHaveText('Largest folder: uploads/ (850.1 KiB)');
  await db.remove('uploads/a');
  await expect(folder).toBeHidden();

  await db.set('large', kibibytes(810));
  await db.set('uploads/a', kibibytes(100));
  await expect(folder).toContainText('uploads/');
  await db.set('uploads/a', kibibytes(40));
  await expect(folder).toBeHidden();
  await db.remove('large');
});
