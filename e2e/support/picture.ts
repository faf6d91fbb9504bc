import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';

export const images = fileURLToPath(new URL('../../docs/images/', import.meta.url));

/** Takes a screenshot of the page from the top for the documentation, without hover effects. */
export async function picture(page: Page, name: string): Promise<void> {
  await page.evaluate(() => window.scrollTo(0, 0));
  await page.mouse.move(0, 0);
  // A canvas is drawn one frame later.
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  );
  await page.screenshot({ path: `${images}${name}.png` });
}
