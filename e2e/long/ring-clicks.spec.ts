import { expect } from '@playwright/test';
import { pageTest as test } from '../support/page-test.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

test('in the playground, a message can be dropped from its fields, and a click lets a timer run out', async ({
  page,
}) => {
  const first = new ClusterPage(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // This lesson stops with a pointer on a heartbeat, which shows where the canvas has drawn it.
  await page.goto(`${server.url}?lesson=elect-a-leader&step=2`);
  await expect(first.ring.getByText('heartbeat', { exact: true })).toBeVisible();
  const inFlight = first.message(/^Heartbeat.*\d$/);
  await expect(inFlight).toHaveCount(4);
  await page.getByTestId('message-highlight').click({ force: true });
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(inFlight).toHaveCount(3);

  await first.node('n3').hover();
  const { x, y, width } = await first.node('n3').evaluate((node) => node.getBoundingClientRect());
  await page.mouse.click(x + width / 2, y + width + 4);
  await expect(first.node('n3')).toHaveAccessibleName(/Candidate/);
});
