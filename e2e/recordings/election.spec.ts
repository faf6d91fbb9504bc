import { electionFile } from '../support/recorded.js';
import { expect, ownClusterTest as test } from '../support/test.js';

/** How long the recording shows the cluster without events between the failures. */
const quietMs = 1_500;

test('records the file for the tests: the leader is killed, another is elected, the old one restarts', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const first = await dashboard.leader();
  for (const city of ['berlin', 'lagos', 'lima']) await cluster.set('n2', `city/${city}`, 'here');
  await page.waitForTimeout(quietMs);
  await dashboard.act(first, 'Kill');
  await cluster.until('another leader', async () => ((await cluster.leader()) ?? first) !== first);
  const second = (await cluster.leader())!;
  await cluster.set(second, 'city/berlin', 'still here');
  await page.waitForTimeout(quietMs);
  await dashboard.act(first, 'Start');
  await dashboard.expectHealthy(second);
  await page.waitForTimeout(quietMs);

  await page.getByRole('button', { name: 'Timeline' }).click();
  await page.getByRole('button', { name: 'Save a recording' }).click();
  await page.getByRole('checkbox', { name: 'Leave out the output of the processes' }).check();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await (await download).saveAs(electionFile);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
