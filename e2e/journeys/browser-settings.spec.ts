import { Dashboard } from '../support/dashboard.js';
import { expect, test } from '../support/test.js';

for (const [name, path] of [
  ['dashboard', '/'],
  ['playground', '/playground/'],
] as const) {
  test(`the ${name} draws its charts in a browser with a POSIX locale`, async ({
    page,
    cluster,
  }) => {
    await page.addInitScript(() =>
      Object.defineProperty(Navigator.prototype, 'language', { get: () => 'en-US@posix' }),
    );
    const dashboard = new Dashboard(page, cluster.url + path);
    await dashboard.open();
    await dashboard.goTo('metrics');
    await expect(page.locator('figure canvas').or(page.getByRole('alert')).first()).toBeVisible();
    await expect(page.getByRole('alert')).toHaveText([]);
  });
}

test.describe('with forced colours', () => {
  test.use({ contextOptions: { forcedColors: 'active' } });

  test('the time bar shows the terms in colour', async ({ dashboard, page }) => {
    await dashboard.expectHealthy();
    const tape = page.getByRole('slider', { name: 'Time shown' }).locator('canvas');
    const hasColour = () =>
      tape.evaluate((canvas: HTMLCanvasElement) => {
        const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, 2);
        return data.some((red, at) => at % 4 === 0 && Math.abs(red - data[at + 1]!) > 30);
      });
    await expect.poll(hasColour).toBe(true);
  });
});
