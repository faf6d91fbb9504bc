import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { root } from '@quorate/test-kit';
import { StaticServer } from '../support/static-server.js';

for (const app of ['dashboard', 'playground'] as const) {
  test(`in an older browser, the ${app} names the documented browsers in place of the application`, async ({
    page,
  }) => {
    const manual = await readFile(join(root, 'docs/applications/client.md'), 'utf8');
    const [browsers] = /at least Chrome [^)]+/.exec(manual)!;
    const server = await StaticServer.start(app);
    try {
      await page.addInitScript(() => Reflect.deleteProperty(Map.prototype, 'getOrInsert'));
      await page.goto(server.url);
      await expect(page.getByText(browsers)).toBeVisible();
      await expect(page.getByRole('banner')).toHaveCount(0);
    } finally {
      await server.stop();
    }
  });
}
