import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.js';

const total = 2500;
const lines = Array.from({ length: total }, (_, at) => {
  const key = `k${String(at).padStart(4, '0')}`;
  return `${JSON.stringify({ key, value: 'v', encoding: 'utf8' })}\n`;
}).join('');

async function startImport(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Import…' }).click();
  const file = { name: 'keys', mimeType: 'text/plain', buffer: Buffer.from(lines) };
  await page.getByLabel('A file').setInputFiles(file);
  await page.getByRole('button', { name: /^Import 2/ }).click();
}

/** Lets the first of these requests pass, and holds the later ones until `release` is called. */
async function holdAfterFirst(page: Page, matches: (url: URL) => boolean) {
  const [held, released] = [Promise.withResolvers<null>(), Promise.withResolvers<null>()];
  let count = 0;
  await page.route(matches, async (route) => {
    if (++count > 1) {
      held.resolve(null);
      await released.promise;
    }
    // The page may have been left meanwhile.
    await route.continue().catch(() => undefined);
  });
  return { held: held.promise, release: () => released.resolve(null) };
}

for (const way of ['back', 'reload'] as const) {
  test(`an import asks before ${way} ends it, and then says how far it came`, async ({
    dashboard,
    page,
  }) => {
    async function leave(answer: 'accept' | 'dismiss'): Promise<void> {
      const asked = page.waitForEvent('dialog');
      await page.evaluate((isBack) => {
        setTimeout(() => (isBack ? history.back() : location.reload()));
      }, way === 'back');
      await (await asked)[answer]();
    }
    await dashboard.expectHealthy();
    await dashboard.goTo('data');
    const writes = await holdAfterFirst(page, ({ pathname }) => /(batch|txn)$/.test(pathname));
    await startImport(page);
    await writes.held;
    await leave('dismiss');
    await expect(page).toHaveURL(/#\/data/);
    await expect(page.getByRole('dialog')).toContainText('Working…');
    await leave('accept');
    await expect(page.getByRole('dialog')).toBeHidden();
    writes.release();
    await expect(page.getByRole('log', { name: 'Notices' })).toContainText(
      /Import keys: Stopped\. [\d\s]+ of 2\s500 keys imported/,
    );
  });
}

test('an export survives the death of the leader', async ({ cluster, dashboard, page }) => {
  await dashboard.expectHealthy();
  await dashboard.goTo('data');
  await startImport(page);
  await page.getByRole('button', { name: 'OK' }).click();
  await page.getByRole('button', { name: 'Export…' }).click();
  const isPage = ({ pathname, searchParams }: URL) =>
    pathname.endsWith('/kv') &&
    !['count', 'keysOnly', 'delimiter'].some((one) => searchParams.has(one));
  const reads = await holdAfterFirst(page, isPage);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  await reads.held;
  await cluster.act(await dashboard.leader(), 'kill');
  reads.release();
  expect(await readFile(await (await saved).path(), 'utf8')).toBe(lines);
});
