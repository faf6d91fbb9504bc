import type { Cluster } from '../support/cluster.js';
import type { Dashboard } from '../support/dashboard.js';
import { expect, test } from '../support/test.js';

const ttlMs = 600_000;

/** Opens the editor of a key with a TTL, and types another value. */
async function editSession(cluster: Cluster, dashboard: Dashboard): Promise<void> {
  await cluster.request('n1', 'PUT', `/kv/session?ttlMs=${ttlMs}`, {});
  await dashboard.goTo('data?key=session');
  await dashboard.main.getByRole('button', { name: 'Edit', exact: true }).click();
  await dashboard.main.getByRole('textbox', { name: 'Value' }).fill('"mine"');
}

async function expectSavedWithItsTtl(cluster: Cluster, { main }: Dashboard): Promise<void> {
  await expect(main.getByTestId('editor')).toBeHidden();
  const answer = await cluster.request('n1', 'GET', '/kv/session');
  expect(await answer.text()).toBe('"mine"');
  expect(Number(answer.headers.get('quorate-ttl-ms'))).toBeGreaterThan(ttlMs / 2);
}

test("a saved key keeps its TTL, although the page's clock has advanced and the cluster's has not", async ({
  cluster,
  dashboard,
  page,
}) => {
  await page.clock.install();
  await page.reload();
  await editSession(cluster, dashboard);
  await page.clock.fastForward(2 * ttlMs);
  await dashboard.expectHealthy();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expectSavedWithItsTtl(cluster, dashboard);
});

test('a key that expires while it is edited is created again only on request, and with a TTL', async ({
  cluster,
  dashboard,
  page,
}) => {
  await editSession(cluster, dashboard);
  await cluster.request('n1', 'POST', '/touch/session?ttlMs=1');
  await expect.poll(() => cluster.get('n1', 'session')).toBeNull();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByTestId('conflict').getByRole('button').first().click();
  await expectSavedWithItsTtl(cluster, dashboard);
});

test('on the Cluster page, a write asks before it replaces a value that was not shown', async ({
  cluster,
  dashboard,
}) => {
  const { keyForm } = dashboard;
  await cluster.set('n1', 'colour', 'blue');
  await dashboard.expectHealthy();
  await expect(await dashboard.get('colour')).toHaveText('blue');
  await cluster.set('n1', 'colour', 'green');
  await keyForm.getByRole('textbox', { name: 'Value' }).fill('red');
  await keyForm.getByRole('button', { name: 'Write', exact: true }).click();
  await expect(keyForm.getByRole('row', { name: 'green' })).toContainText('current');
  expect(await cluster.get('n1', 'colour')).toBe('green');

  await keyForm.getByRole('button', { name: 'Overwrite' }).click();
  await expect.poll(() => cluster.get('n1', 'colour')).toBe('red');
});

test('a key that changes before each click is overwritten on request, and keeps its TTL', async ({
  cluster,
  dashboard,
}) => {
  const button = (name: string) => dashboard.main.getByRole('button', { name, exact: true });
  await editSession(cluster, dashboard);
  for (const [at, name] of ['Save', 'Overwrite', 'Overwrite any value'].entries()) {
    await expect(button(name)).toBeEnabled();
    await expect(button('Overwrite any value')).toHaveCount(at === 2 ? 1 : 0);
    await cluster.request('n1', 'PUT', '/kv/session?keepTtl=true', { at });
    await button(name).click();
  }
  await expectSavedWithItsTtl(cluster, dashboard);
});

test('deleting a folder asks again if it has more keys than the dialog has shown', async ({
  cluster,
  dashboard,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await cluster.set('n1', 'jobs/old', '1');
  await dashboard.goTo('data?prefix=jobs/');
  await button('Delete all keys in jobs/…').click();
  await expect(button('Delete 1 key')).toBeEnabled();
  await cluster.set('n1', 'jobs/new', '2');
  await button('Delete 1 key').click();
  await expect(page.getByRole('dialog')).toContainText('nothing was deleted');
  expect(await cluster.get('n1', 'jobs/new')).toBe('2');
  await button('Delete 2 keys').click();
  await expect(page.getByText('2 keys deleted.')).toBeVisible();
});

test('undoing a deletion restores the TTL that a touch has given the key meanwhile', async ({
  cluster,
  dashboard,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const ttl = async () =>
    Number((await cluster.request('n1', 'GET', '/kv/session')).headers.get('quorate-ttl-ms'));
  await cluster.request('n1', 'PUT', `/kv/session?ttlMs=${ttlMs}`, {});
  await dashboard.goTo('data?key=session');
  await expect(button('Delete session')).toBeEnabled();
  await cluster.request('n1', 'POST', `/touch/session?ttlMs=${10 * ttlMs}`);
  await button('Delete session').click();
  await button('Confirm delete session').click();
  await button('Undo the change of session').click();
  await expect(async () => expect(await ttl()).toBeGreaterThan(ttlMs)).toPass();
});
