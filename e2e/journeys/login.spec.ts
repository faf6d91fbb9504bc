import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page, type Request } from '@playwright/test';
import { freePorts } from '@quorate/test-kit';
import { expiringCertificate } from '@quorate/test-kit/expiring-certificate';
import { Dashboard } from '../support/dashboard.js';
import { loginLinkOf, ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { ReverseProxy } from '../support/reverse-proxy.js';

const operator = '3f9c'.repeat(12);
const reader = '71ad'.repeat(12);
const team = '5e0a'.repeat(12);
const { newFolder, start } = ownPrograms();
/** Of the local cluster, with the operator's token, and of a dashboard that connects to it with the reader's. */
let links: { local: string; connected: string };
/** The address of one node. */
let node: string;
/** Serves the connected dashboard over TLS, in a folder. */
let proxy: ReverseProxy;

const roleIn = (page: Page) => page.getByRole('button', { name: /^Role: / });

test.use({ ignoreHTTPSErrors: true });

test.beforeAll(async () => {
  const dir = newFolder();
  const tokens = join(dir, 'tokens');
  await writeFile(
    tokens,
    `operator ${operator} admin\nreader ${reader} guest\nwriter:team/ ${team} team\n`,
  );
  const port = await freePorts(8);
  const ports = [`--port=${port}`, `--http-port=${port + 2}`, `--raft-port=${port + 5}`];
  const local = start([supervisor, `--data-dir=${dir}`, ...ports], {
    QUORATE_TOKENS_FILE: tokens,
    QUORATE_TOKEN: operator,
    // A busy machine must not change the leader.
    RAFT_ELECTION_MS: '3000-6000',
  });
  await local.printed('Ctrl-C');
  const { cert, key } = expiringCertificate(newFolder(), 'proxy', 30);
  const tls = { cert: await readFile(cert), key: await readFile(key) };
  proxy = await ReverseProxy.start(port + 1, { tls });
  node = `127.0.0.1:${port + 2}`;
  const connected = start([supervisor, `--connect=${node}`, `--port=${port + 1}`], {
    QUORATE_TOKEN: reader,
    QUORATE_ALLOWED_ORIGINS: new URL(proxy.url).origin,
  });
  links = { local: await loginLinkOf(local), connected: await loginLinkOf(connected) };
});

test.afterAll(() => proxy.stop());

test("each login link gives its server's role, and its secret leaves the address bar", async ({
  page,
}) => {
  const { origin } = new URL(links.local);
  const dashboard = new Dashboard(page, origin);
  const role = roleIn(page);
  await page.goto(links.connected);
  await expect(role).toHaveAccessibleName('Role: reader');
  await page.goto(links.local);
  await expect(role).toHaveAccessibleName('Role: operator');
  expect(page.url()).not.toMatch(/login|secret/);
  expect(await page.context().cookies()).toEqual([]);
  await dashboard.expectHealthy();
  await dashboard.set('greeting', 'hello');
  await dashboard.openNode('n3');
  await expect(dashboard.panel('n3')).toContainText('listening');

  await page.goBack();
  expect(page.url()).not.toMatch(/login|secret/);
  await page.goto(new URL(links.connected).origin);
  await expect(role).toHaveAccessibleName('Role: reader');
});

test('Log out ends the login in all tabs, and a reload does not bring it back', async ({
  page,
}) => {
  await page.goto(links.connected);
  await expect(roleIn(page)).toHaveAccessibleName('Role: reader');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await roleIn(other).click();
  await other.getByRole('button', { name: 'Log out' }).click();
  for (const tab of [other, page]) {
    await expect(tab.getByRole('dialog', { name: 'Enter your token' })).toBeVisible();
  }
  await other.close();
  await page.reload();
  await expect(page.getByRole('dialog', { name: 'Enter your token' })).toBeVisible();
});

test("a change of the server's token ends the stream of an open page, which asks for a login", async ({
  page,
  context,
}) => {
  const file = join(newFolder(), 'token');
  await writeFile(file, operator);
  const server = start(
    [supervisor, `--connect=${node}`, `--port=${await freePorts(1)}`, `--token-file=${file}`],
    {},
  );
  const link = await loginLinkOf(server);
  await page.goto(link);
  await expect(roleIn(page)).toHaveAccessibleName('Role: operator');

  await writeFile(file, reader);
  await expect(page.getByRole('dialog')).toContainText('A login ends when');
  await page.keyboard.press('Escape');
  await expect(
    page.getByRole('heading', { name: 'Unknown: the nodes need a token.' }),
  ).toBeVisible();
  await expect(roleIn(page)).toHaveCount(0);

  const printed = () => /The new login link:\s+\S+(#\S+)\n/.exec(server.output)?.[1];
  const hash = await server.until('it prints a new link', printed);
  await (await context.newPage()).goto(link.replace(/#.*/, hash));
  await expect(roleIn(page)).toHaveAccessibleName('Role: reader');
});

for (const server of ['local', 'connected'] as const) {
  test(`without the link, the ${server} dashboard asks for a token`, async ({ page }) => {
    const { origin } = new URL(links[server]);
    await page.goto(origin);
    await expect(page.getByRole('dialog')).toContainText('The nodes of this cluster need a token.');
    expect((await fetch(`${origin}/nodes/n1/kv/greeting`)).status).toBe(401);
    await page.getByLabel('Token', { exact: true }).fill(reader);
    await page.getByRole('button', { name: 'Use this token' }).click();
    await expect(page.getByRole('button', { name: 'Role: reader' })).toBeVisible();
    await new Dashboard(page, origin).expectHealthy();
  });
}

test('the login works behind TLS in a folder, and no address of a request has its secret', async ({
  page,
}) => {
  const { hash } = new URL(links.connected);
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url().replace(/#.*/, '')));
  page.on('websocket', (socket) => urls.push(socket.url()));
  await page.goto(`${proxy.url}login${hash}`);
  await expect(roleIn(page)).toHaveAccessibleName('Role: reader');
  const dashboard = new Dashboard(page, proxy.url);
  await dashboard.expectHealthy();
  await dashboard.get('missing');
  await expect(dashboard.keyForm).toContainText('There is no such key');
  expect(urls).toContainEqual(expect.stringMatching(/^wss:.*\/quorate\/nodes\/n1\//));
  expect(urls.join()).not.toContain(hash.replace('#secret=', ''));
});

test('a server on another port of the host gets nothing of the login', async ({ page }) => {
  await page.goto(links.local);
  await expect(roleIn(page)).toBeVisible();
  const sent: Request[] = [];
  const { origin } = new URL(links.connected);
  page.on('request', (one) => one.url().startsWith(origin) && sent.push(one));
  await page.goto(origin);
  await expect(page.getByRole('dialog')).toContainText('need a token');
  const secret = new URL(links.local).hash.replace('#secret=', '');
  const headers = await Promise.all(sent.map((one) => one.allHeaders()));
  expect(JSON.stringify(headers)).not.toContain(secret);
});

test('one login closes the token dialog of an open tab, and counts for a new tab', async ({
  page,
  context,
}) => {
  const { origin } = new URL(links.connected);
  await page.goto(origin);
  await expect(page.getByRole('dialog')).toBeVisible();
  await (await context.newPage()).goto(links.connected);
  await expect(roleIn(page)).toHaveAccessibleName('Role: reader');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  const later = await context.newPage();
  await later.goto(origin);
  await expect(roleIn(later)).toHaveAccessibleName('Role: reader');
});

test('a wrong link says where the right one is, and ends no login', async ({ page }) => {
  const { origin } = new URL(links.local);
  const advice = page.getByText('prints a new link at each start');
  await page.goto(links.local.replace('#', '?'));
  await expect(advice).toBeVisible();
  await page.goto(links.local);
  await expect(roleIn(page)).toBeVisible();
  await page.goto(`${origin}/login${new URL(links.connected).hash}`);
  await expect(advice).toBeVisible();
  await page.getByRole('link', { name: 'open the dashboard' }).click();
  await expect(roleIn(page)).toHaveAccessibleName('Role: operator');
});

test("a node's metrics open with the login", async ({ page }) => {
  await page.goto(links.connected);
  await expect(roleIn(page)).toBeVisible();
  await new Dashboard(page, links.connected).goTo('metrics');
  const opened = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'Metrics of n1 in Prometheus format' }).click();
  await expect((await opened).locator('body')).toContainText('quorate_role');
});

test('after a change of token, the page has no value that the former token has read or written', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, links.local);
  await dashboard.open();
  await dashboard.expectHealthy();
  await dashboard.set('salary', 'confidential');
  await expect(await dashboard.get('salary')).toContainText('confidential');
  await roleIn(page).click();
  await page.getByRole('button', { name: 'Use another token' }).click();
  await page.getByLabel('Token', { exact: true }).fill(team);
  await page.keyboard.press('Enter');
  await expect(roleIn(page)).toHaveAccessibleName('Role: writer');
  await expect(dashboard.keyForm.getByRole('textbox', { name: 'Value' })).toHaveValue('');
  await expect(page.locator('body')).not.toContainText(/salary|confidential/);
  await dashboard.goTo('data');
  await expect(page.getByLabel('Search keys')).toBeVisible();
  await expect(page.locator('body')).not.toContainText(/salary|confidential/);
});
