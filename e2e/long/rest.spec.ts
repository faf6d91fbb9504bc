import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.js';

/** How often the canvases within an element are painted in the next 60 frames. */
const paintsIn = (page: Page, selector: string) =>
  page.locator(`${selector} canvas`).evaluateAll(async (canvases: HTMLCanvasElement[]) => {
    let paints = 0;
    const contexts = canvases.map((canvas) => canvas.getContext('2d')!);
    for (const context of contexts) context.clearRect = () => paints++;
    for (let frame = 0; frame < 60; frame++) await new Promise(requestAnimationFrame);
    for (const context of contexts) Reflect.deleteProperty(context, 'clearRect');
    return paints;
  });

const ringPaints = (page: Page) => paintsIn(page, '[data-testid="ring"]');

test('an idle page rests until input or a write', async ({ cluster, dashboard, page }) => {
  await dashboard.expectHealthy();
  for (const wake of [() => page.mouse.move(9, 9), () => cluster.set('n1', 'colour', 'red')]) {
    await expect(page.getByText('The animation is paused')).toBeVisible({ timeout: 120_000 });
    expect(await ringPaints(page)).toBeLessThan(10);
    await dashboard.expectHealthy();
    await wake();
    await expect.poll(() => ringPaints(page)).toBeGreaterThan(50);
  }
});

test('the playground never rests', async ({ cluster, page }) => {
  await page.goto(`${cluster.url}/playground/?seed=1`);
  await page.waitForFunction(() => performance.now() > 80_000, null, { timeout: 120_000 });
  expect(await ringPaints(page)).toBeGreaterThan(50);
});

test('a hidden tab paints nothing, and its title still has the verdict', async ({
  cluster,
  dashboard,
  page,
}) => {
  // Playwright keeps all its pages visible.
  const setVisibility = (value: DocumentVisibilityState) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, value);
  await dashboard.expectHealthy();
  await setVisibility('hidden');
  await cluster.act(await dashboard.follower(), 'kill');
  await expect(page).toHaveTitle(/At risk/);
  expect(await paintsIn(page, 'body')).toBe(0);
  await setVisibility('visible');
  expect(await ringPaints(page)).toBeGreaterThan(50);
});
