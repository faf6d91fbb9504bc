import { readFile } from 'node:fs/promises';
import { AxeBuilder } from '@axe-core/playwright';
import { LeaseGranted } from '@quorate/contract';
import { Dashboard } from '../support/dashboard.js';
import { ClusterPage, screens } from '../support/pages/cluster.js';
import { ReverseProxy } from '../support/reverse-proxy.js';
import { expect, test } from '../support/test.js';

test('the Data page lists the keys of a prefix in order', async ({ cluster, dashboard }) => {
  for (const key of ['b', 'a', 'c']) await cluster.set('n1', `list/${key}`, `value of ${key}`);
  await dashboard.goTo('data?prefix=list/');
  const names = dashboard.main.getByRole('treeitem').getByText(/^[abc]$/);
  await expect(names).toHaveText(['a', 'b', 'c']);
});

test('the search field keeps its focus while the typed text is added to the address', async ({
  dashboard,
}) => {
  await dashboard.goTo('data');
  const search = dashboard.main.getByRole('searchbox', { name: 'Search keys' });
  await search.click();
  await dashboard.page.keyboard.type('load-1', { delay: 30 });
  await expect(search).toHaveValue('load-1');
  await expect(search).toBeFocused();
  await expect(dashboard.page).toHaveURL(/q=load-1/);
});

for (const [name, path] of Object.entries({ dashboard: '/', playground: '/playground/' })) {
  test(`the ${name} searches values by keyboard, and shows each match as text`, async ({
    cluster,
    page,
  }) => {
    const dashboard = new Dashboard(page, cluster.url + path);
    await dashboard.open();
    await dashboard.expectHealthy();
    await dashboard.set('city', '<b>Lima</b>');
    await dashboard.goTo('data?q=lima');
    await expect(dashboard.main).toContainText('No key has “lima” in its name.');
    await page.getByRole('button', { name: 'Search values too' }).press('Enter');
    await expect(page.getByRole('treeitem')).toHaveText(['city <b>Lima</b>']);
    await expect(page.locator('mark')).toHaveText('Lima');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: 'city' })).toBeVisible();
    await expect(page.locator('mark')).toBeVisible();
    await page.getByRole('searchbox').fill('lim');
    await expect(page.locator('mark')).toHaveText('Lim');
    await page.getByRole('button', { name: 'Search names only' }).click();
    await expect(dashboard.main).toContainText('No key has “lim” in its name.');
  });
}

test('if a key changes while it is edited, the user can overwrite the other value or keep it', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  const edit = async (mine: string, theirs: string) => {
    await main.getByRole('button', { name: 'Edit', exact: true }).click();
    const value = main.getByRole('textbox', { name: 'Value' });
    await value.fill(mine);
    await cluster.set('n1', 'stock/apples', theirs);
    await expect(main.getByText(/^Changed in the meantime, at index/)).toBeVisible();
    await main.getByRole('button', { name: 'Save', exact: true }).click();
    const conflict = main.getByTestId('conflict');
    await expect(conflict).toContainText('The key changed in the meantime. Nothing was written.');
    await expect(conflict.getByRole('row', { name: theirs })).toContainText('current');
    await expect(conflict.getByRole('row', { name: mine })).toContainText('yours');
    return conflict;
  };
  await cluster.set('n1', 'stock/apples', 'ten');
  await dashboard.goTo('data?key=stock%2Fapples');

  const first = await edit('nine', 'twelve');
  await first.getByRole('button', { name: 'Overwrite' }).click();
  await expect(main.getByTestId('key')).toContainText('nine');
  expect(await cluster.get('n1', 'stock/apples')).toBe('nine');

  const second = await edit('eight', 'thirteen');
  await second.getByRole('button', { name: 'Discard mine' }).click();
  await expect(main.getByTestId('key')).toContainText('thirteen');
  expect(await cluster.get('n1', 'stock/apples')).toBe('thirteen');
});

test('a final space is visible wherever the key is named, and Copy gives the real name', async ({
  cluster,
  dashboard,
}) => {
  const { main, page } = dashboard;
  const [key, shown] = ['app /db ', 'app\\u0020/db\\u0020'];
  await dashboard.set(key, '1');
  await expect(main.getByTestId('write')).toContainText(shown);
  await expect(main).toContainText(`“${shown}”`);
  const { logs } = new ClusterPage(page);
  await expect(logs).toContainText('db\\u0020=1');
  await cluster.request('n1', 'POST', '/txn', { then: [{ type: 'set', key, value: '2' }] });
  await logs.getByTitle(`set '${shown}'`).first().click();
  await expect(dashboard.inspector('Entry')).toContainText(shown);

  await dashboard.goTo(`data?key=${encodeURIComponent(key)}`);
  await expect(main.getByRole('treeitem')).toContainText(['app\\u0020/', 'db\\u0020']);
  await expect(main.getByRole('heading', { name: 'db\\u0020' })).toBeVisible();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await main.getByRole('button', { name: 'Copy the key' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(key);
  await main.getByRole('button', { name: 'app\\u0020/', exact: true }).click();
  await main.getByRole('button', { name: 'Delete all keys in app\\u0020/…' }).click();
  await expect(page.getByRole('dialog')).toContainText(shown);
});

test('deleting a key confirms only the value that was shown, and can be undone', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  await cluster.set('n1', 'stock/pears', 'three');
  await dashboard.goTo('data?key=stock%2Fpears');
  await main.getByRole('button', { name: 'Delete stock/pears' }).click();
  await cluster.set('n1', 'stock/pears', 'four');
  await expect(main.getByTestId('key')).toContainText('four');
  // An assertion that waits would also pass when the first click is forgotten after some seconds.
  expect(await main.getByRole('button', { name: 'Confirm delete' }).count()).toBe(0);
  await main.getByRole('button', { name: 'Delete stock/pears' }).click();
  await main.getByRole('button', { name: 'Confirm delete stock/pears' }).click();
  await expect(main.getByText('There is no such key.')).toBeVisible();
  expect(await cluster.get('n1', 'stock/pears')).toBeNull();

  await main.getByRole('button', { name: 'Undo the change of stock/pears' }).click();
  await expect(main.getByTestId('key')).toContainText('four');
  expect(await cluster.get('n1', 'stock/pears')).toBe('four');
});

test('Undo writes if the key is as the page left it or has expired on time, and otherwise asks', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  const button = (name: string) => main.getByRole('button', { name, exact: true });
  const undo = button('Undo the change of host');
  const stored = async () => {
    const response = await fetch(`${await cluster.urlOf('n1')}/kv/host`);
    return response.ok ? [await response.text(), response.headers.has('quorate-ttl-ms')] : null;
  };
  async function saveWithTtl(seconds: number): Promise<void> {
    await expect(main.getByRole('group', { name: 'Value' })).toHaveText('old');
    await button('Edit').click();
    await main.getByRole('textbox', { name: 'Value' }).fill('new');
    await main.getByLabel('Expires').selectOption('after');
    await main.getByLabel('Time to live').fill(String(seconds));
    await button('Save').click();
    await expect(undo).toBeVisible();
  }
  await cluster.set('n1', 'host', 'old');
  await dashboard.goTo('data?key=host');

  await saveWithTtl(1);
  await expect.poll(stored, { intervals: [100] }).toBeNull();
  await undo.click();
  await expect.poll(stored).toEqual(['old', false]);

  await saveWithTtl(86_400);
  await cluster.request('n1', 'POST', '/touch/host?ttlMs=600000');
  await undo.click();
  const conflict = main.getByTestId('conflict');
  await expect(conflict).toContainText(
    /current value expires in \d+.min.*old value never expires/s,
  );
  await expect(conflict.getByRole('row')).toHaveText([/current\s*new/, /old\s*old/]);
  expect(await stored()).toEqual(['new', true]);
  await button('Restore the old value').click();
  await expect.poll(stored).toEqual(['old', false]);
});

test('a deletion whose response is lost can be retried at another node, and then undone', async ({
  cluster,
  dashboard,
  page,
}) => {
  const button = (name: string) => dashboard.main.getByRole('button', { name });
  await cluster.set('n1', 'plums', 'six');
  await dashboard.goTo('data?key=plums');
  await page.route('**/kv/plums', async (route) => {
    const isLost = route.request().method() === 'DELETE';
    await (isLost ? route.fetch().then(() => route.abort()) : route.continue());
  });
  await button('Delete plums').click();
  await button('Confirm delete plums').click();
  await expect(page.getByTestId('write')).toContainText('may have taken effect');
  await page.unrouteAll({ behavior: 'wait' });
  await page.getByLabel('Read from').selectOption(await dashboard.follower());
  await button('Retry').click();
  await button('Undo').click();
  await expect.poll(() => cluster.get('n1', 'plums')).toBe('six');
});

test('a key of the maximum length leaves its buttons in view', async ({ dashboard, page }) => {
  const key = 'k'.repeat(1024);
  await page.setViewportSize(screens.low);
  const expectInView = (name: string) =>
    expect(page.getByRole('button', { name }).last()).toBeInViewport({ ratio: 1 });
  await dashboard.set(key, '1');
  await expectInView('Undo');
  await dashboard.goTo(`data?key=${key}`);
  await expectInView('Rename…');
  await page.getByRole('button', { name: 'Rename…' }).click();
  await expectInView('Cancel');
});

test('deleting many keys must be confirmed by typing their number', async ({
  cluster,
  dashboard,
}) => {
  const { main, page } = dashboard;
  const keys = Array.from({ length: 101 }, (_, at) => `many/${at}`);
  await Promise.all(keys.map((key) => cluster.set('n1', key, 'one of many')));
  await cluster.set('n1', 'many', 'not one of them');
  await dashboard.goTo('data?prefix=many%2F');
  await main.getByRole('button', { name: 'Delete all keys in many/…' }).click();

  const dialog = page.getByRole('dialog', { name: 'Delete all keys in many/' });
  const confirm = dialog.getByRole('button', { name: 'Delete 101 keys' });
  await dialog.getByLabel('Type 101 to confirm').fill('100');
  await expect(confirm).toBeDisabled();
  await dialog.getByLabel('Type 101 to confirm').fill('101');
  await confirm.click();
  await expect(dialog).toContainText('101 keys deleted.');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(main.locator('[data-field="count"]')).toHaveText('0 keys');
  expect(await cluster.get('n2', 'many')).toBe('not one of them');
});

test('an import is checked first, and export and backup return its keys', async ({
  cluster,
  dashboard,
  page,
}) => {
  const lines =
    '{"key":"a","value":"grüße","encoding":"utf8"}\n{"key":"b","value":"AP8=","encoding":"base64"}\n';
  const dialog = page.getByRole('dialog');
  const choose = (buffer: Buffer) =>
    dialog.getByLabel('A file').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  const download = async (name: string) => {
    await dialog.getByRole('button', { name: 'OK' }).click();
    await page.getByRole('button', { name }).click();
    const saved = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Download' }).click();
    return readFile(await (await saved).path());
  };
  await dashboard.goTo('data');
  await page.getByRole('button', { name: 'Import…' }).click();
  await choose(Buffer.from(`${lines}{"key":"c"}`));
  await expect(dialog.getByRole('alert')).toHaveText('keys.txt, line 3: "value" is missing.');
  await expect(dialog.getByRole('button', { name: 'Import' })).toBeDisabled();
  await choose(Buffer.from(`\uFEFF${lines.replaceAll('\n', '\r\n')}`, 'utf16le'));
  await dialog.getByRole('button', { name: 'Import 2 keys' }).click();
  await expect(dialog).toContainText('Done. 2 of 2 keys imported.');

  expect(String(await download('Export…'))).toBe(lines);
  const backup = await download('Backup…');
  const snapshot = await cluster.request((await cluster.leader())!, 'GET', '/snapshot');
  expect(backup).toEqual(Buffer.from(await snapshot.arrayBuffer()));
});

test('keys, leases and locks are accessible, and fit a phone', async ({
  cluster,
  dashboard,
  page,
}) => {
  const lease = await cluster.request('n1', 'POST', '/leases?ttlMs=600000');
  const { id } = LeaseGranted.parse(await lease.json());
  await cluster.request('n1', 'PUT', `/kv/workers/a?lease=${id}`, {});
  await cluster.request('n1', 'POST', `/locks/jobs/nightly-report?lease=${id}`, {});
  await page.setViewportSize({ width: 390, height: 844 });
  for (const route of ['?prefix=workers/', '?key=workers/a', `/leases?lease=${id}`, '/locks']) {
    await dashboard.goTo(`data${route}`);
    await dashboard.main.getByText(`Lease ${id}`).last().waitFor();
    await expect(page.getByTestId('quota')).toContainText(/Quota: \d.* of \d/);
    expect(await dashboard.overflow()).toBe(0);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      const axe = new AxeBuilder({ page }).setLegacyMode(true).include('main');
      expect((await axe.analyze()).violations).toEqual([]);
    }
  }
  await cluster.request('n1', 'DELETE', `/leases/${id}`);
});

test("the supervisor's playground works behind a proxy, and shows its keys while it is paused", async ({
  cluster,
  page,
}) => {
  const proxy = await ReverseProxy.start(cluster.port);
  const playground = new Dashboard(page, `${proxy.url}playground`);
  await playground.open();
  await playground.expectHealthy();
  await playground.set('simulated/colour', 'red');
  await page.getByRole('button', { name: 'Stop time' }).click();
  await playground.goTo('data?key=simulated/colour');
  await expect(page.getByRole('group', { name: 'Value' })).toHaveText('red');
  await expect(page.getByRole('treeitem').first()).toContainText('1 key');
  await expect(page.getByRole('treeitem', { selected: true })).toContainText('red');
  expect(page.url()).toContain('/quorate/playground/');
  expect(await cluster.get('n1', 'simulated/colour')).toBeNull();
  await page.close();
  await proxy.stop();
});
