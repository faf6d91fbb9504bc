import { ClusterPage, screens } from '../support/pages/cluster.js';
import { ownClusterTest as test } from '../support/test.js';

test('saves the Cluster page in each size and theme to test-results, for a review of its layout', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  const first = new ClusterPage(page);

  async function saveAll(name: string): Promise<void> {
    for (const [screen, size] of Object.entries(screens)) {
      await page.setViewportSize(size);
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        // Waits until the nodes have stopped moving.
        await first.node('n2').hover({ trial: true });
        await page.screenshot({
          path: test.info().outputPath(`${name}-${screen}-${colorScheme}.png`),
        });
      }
    }
    await page.setViewportSize(screens.laptop);
  }

  await dashboard.expectHealthy();
  for (const colour of ['red', 'green', 'blue']) await cluster.set('n1', 'colour', colour);
  await saveAll('three');
  for (const id of ['n4', 'n5', 'n6', 'n7']) await first.addNode(id);
  await saveAll('seven');
  const leader = await dashboard.leader();
  await first.split();
  await dashboard.leaderAfter(leader);
  await saveAll('split');
});
