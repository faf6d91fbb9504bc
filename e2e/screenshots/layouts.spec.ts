import { ClusterPage, screens } from '../support/pages/cluster.js';
import { ownClusterTest as test } from '../support/test.js';

test('saves each page in each size and theme to test-results, for a review of its layout', async ({
  cluster,
  dashboard,
}) => {
  test.slow();
  const { page } = dashboard;
  const first = new ClusterPage(page);

  async function saveAll(state: string, ...addresses: string[]): Promise<void> {
    for (const address of addresses) {
      await dashboard.goTo(address);
      for (const [screen, size] of Object.entries(screens)) {
        await page.setViewportSize(size);
        for (const colorScheme of ['light', 'dark'] as const) {
          await page.emulateMedia({ colorScheme });
          if (address === 'cluster') await first.settled();
          const name = [state, address.replace(/\W.*?(\w+)=.*/, '-$1'), screen, colorScheme].join(
            '-',
          );
          await page.screenshot({ path: test.info().outputPath(`${name}.png`), fullPage: true });
        }
      }
    }
    await page.setViewportSize(screens.laptop);
  }

  const pages = ['cluster', 'nodes', 'data?key=colour', 'metrics', 'cluster?lanes=open'];
  await dashboard.expectHealthy();
  for (const colour of ['red', 'green', 'blue']) await cluster.set('n1', 'colour', colour);
  await saveAll('three', ...pages);
  await dashboard.goTo('cluster');
  for (const id of ['n4', 'n5', 'n6', 'n7']) await first.addNode(id);
  await saveAll('seven', 'cluster');
  const leader = await dashboard.leader();
  await first.split();
  await dashboard.leaderAfter(leader);
  await saveAll('split', ...pages);
});
