import { Dashboard } from '../support/dashboard.js';
import { expect, ownClusterTest as test } from '../support/test.js';

test('the charts fill the page, show a write from before it was loaded, and mark a kill', async ({
  page,
  cluster,
}) => {
  await cluster.set('n1', 'earlier', 'yes');
  const dashboard = new Dashboard(page, cluster.url);
  await dashboard.open();
  await dashboard.goTo('metrics');
  const chart = page.getByRole('img', {
    name: /^Write latency: Maximum of all nodes \S+, at most \d/,
  });
  await expect(chart).toBeVisible();
  await page.reload();
  await expect(chart).toBeVisible();

  const last = await page.getByRole('figure').last().boundingBox();
  const timeBar = await page.getByRole('region', { name: 'Time' }).boundingBox();
  expect.soft(timeBar!.y - last!.y - last!.height).toBeLessThan(100);

  const chartsWithRed = () =>
    page.locator('figure canvas').evaluateAll(
      (canvases: HTMLCanvasElement[]) =>
        canvases.filter((canvas) => {
          const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
          return data.some(
            (red, at) => at % 4 === 0 && data[at + 3]! > 99 && red > 3 * data[at + 1]!,
          );
        }).length,
    );
  expect(await chartsWithRed()).toBe(0);
  await cluster.act(await dashboard.leader(), 'kill');
  await expect.poll(chartsWithRed).toBe(8);
});
