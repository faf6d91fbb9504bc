import type { Dashboard } from '../support/dashboard.js';
import { CopyDialog } from '../support/pages/copy-dialog.js';
import { expect, test } from '../support/test.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Returns the requests that have downloaded values. The list keeps growing. */
async function searchValues(dashboard: Dashboard, text: string): Promise<string[]> {
  const downloads: string[] = [];
  dashboard.page.on('request', (request) => {
    if (/kv\?.*limit=1000/.test(request.url())) downloads.push(request.url());
  });
  await dashboard.expectHealthy();
  await dashboard.goTo(`data?q=${text}`);
  await dashboard.main.getByRole('button', { name: 'Search values too' }).click();
  await expect(dashboard.main).toContainText('found in names and text values');
  return downloads;
}

test("the page's own writes update the results, without another download", async ({
  cluster,
  dashboard,
}) => {
  const { page, main } = dashboard;
  const [rows, dialog] = [main.getByRole('treeitem'), new CopyDialog(dashboard)];
  for (const key of ['a', 'b']) await cluster.set('n1', key, 'needle');
  const downloads = await searchValues(dashboard, 'needle');

  await rows.first().click();
  await main.getByRole('button', { name: 'Rename…' }).click();
  await dialog.confirm('c');
  await expect(rows).toHaveText(['b needle', 'c needle']);

  await main.getByLabel('Delete c', { exact: true }).click();
  await main.getByRole('button', { name: 'Confirm delete c' }).click();
  await expect(rows).toHaveText(['b needle']);
  await main.getByRole('button', { name: 'Undo' }).first().click();
  await expect(rows).toHaveText(['b needle', 'c needle']);

  await main.getByRole('button', { name: 'Import…' }).click();
  const buffer = Buffer.from('{"key":"a","value":"2 needles"}\n{"key":"b","value":"no hay"}\n');
  await page
    .getByLabel('A file from')
    .setInputFiles({ name: 'keys', mimeType: 'text/plain', buffer });
  await page.getByRole('button', { name: 'Import 2 keys' }).click();
  await expect(rows).toHaveText(['a 2 needles', 'c needle']);
  expect(downloads).toHaveLength(1);
});

test('a value search keeps its results after a time in which no node responded', async ({
  cluster,
  dashboard,
}) => {
  await cluster.set('n1', 'a', 'needle');
  const downloads = await searchValues(dashboard, 'needle');
  const ids = ['n1', 'n2', 'n3'];
  for (const id of ids) await cluster.act(id, 'pause');
  await expect(dashboard.main).toContainText('No node is responding');
  for (const id of ids) await cluster.act(id, 'resume');
  await expect(dashboard.main.getByRole('treeitem')).toHaveText(['a needle']);
  expect(downloads).toHaveLength(1);
});

test('a value search that fails at the leader continues at the next one', async ({
  cluster,
  dashboard,
}) => {
  const { page, main } = dashboard;
  await cluster.set('n1', 'a', 'needle');
  const leader = await dashboard.leader();
  await page.route(new RegExp(`/${leader}/kv.*limit=1000`), (route) => route.abort());
  await dashboard.goTo('data?q=needle');
  await main.getByRole('button', { name: 'Search values too' }).click();
  await expect(main).toContainText(`${leader} cannot be reached`);
  await cluster.act(leader, 'kill');
  await expect(main.getByRole('treeitem')).toHaveText(['a needle']);
});
