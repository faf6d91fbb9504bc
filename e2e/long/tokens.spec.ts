import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { type Client, connectNode } from '@quorate/client';
import { LeaseGranted } from '@quorate/contract';
import { queue } from '@quorate/queue';
import { eventually, freePorts, Program } from '@quorate/test-kit';
import { accessibilityViolations } from '../support/accessibility.js';
import { Dashboard } from '../support/dashboard.js';
import { logIn, loginLinkOf, ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { CopyDialog } from '../support/pages/copy-dialog.js';

const operator = '3f9c'.repeat(12);
const team = '71ad'.repeat(12);
const tokens = `operator ${operator} admin\nwriter:teams/billing/ reader:shared* ${team} billing\n`;
const ids = ['n1', 'n2', 'n3'];
const { newFolder, start } = ownPrograms();
const nodes = new Map<string, Program>();
let admin: Client;
let dir: string;
/** Of a dashboard that connects to the cluster with the team's token. */
let url: string;
let loginLink: string;

/** Each node has its own file, as on separate machines. */
const tokensOf = (id: string) => join(dir, `${id}.tokens`);

test.beforeAll(async () => {
  const node = join(supervisor, '../../../node/dist/split/main.js');
  dir = newFolder();
  const port = await freePorts(7);
  for (const [at, id] of ids.entries()) {
    await writeFile(tokensOf(id), tokens, { mode: 0o600 });
    const env = {
      RAFT_NODE_ID: id,
      HTTP_SERVER_PORT: String(port + at),
      RAFT_SERVER_PORT: String(port + 3 + at),
      RAFT_INITIAL_MEMBERS: ids.map((one, i) => `${one}=127.0.0.1:${port + 3 + i}`).join(),
      RAFT_VOLUME_DIR: join(dir, id),
      QUORATE_TOKENS_FILE: tokensOf(id),
    };
    nodes.set(id, start([node], env));
  }
  const nodeUrl = `http://127.0.0.1:${port}`;
  admin = connectNode(nodeUrl, { token: operator });
  for (const key of ['teams/billing/invoices/7', 'teams/sales/secret', 'shared-motd']) {
    await eventually(() => admin.set(key, 'hello'));
  }
  url = `http://127.0.0.1:${port + 6}`;
  const server = start([supervisor, `--connect=${nodeUrl}`, `--port=${port + 6}`], {
    QUORATE_TOKEN: team,
  });
  loginLink = await loginLinkOf(server);
  await eventually(() => connectNode(`${url}/nodes/n3`, { token: team }).get('shared-motd'));
});

test.beforeEach(({ page }) => logIn(page, loginLink));

test('a scoped token sees the cluster and its own data, and no request of the page is refused', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  const { main } = dashboard;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const db = connectNode(`${url}/nodes/n1`, { token: team });
  const refused: string[] = [];
  page.on('response', (answer) => answer.status() === 403 && refused.push(answer.url()));
  await dashboard.open();
  await dashboard.expectHealthy();
  await expect(main).toContainText('A scoped token gets no messages');
  await dashboard.keyForm.getByRole('textbox', { name: 'Key' }).fill('shared-motd');
  await expect(button('Write')).toHaveAttribute('title', /only under teams\/billing\//);
  await button('Role: writer').click();
  await expect(dashboard.banner).toContainText('reads only shared* teams/billing/*');
  await page.keyboard.press('Escape');

  await dashboard.goTo('data');
  await expect(main.getByRole('treeitem')).toHaveText([/invoices\//]);
  await db.set('teams/billing/rate', '19');
  await expect(main.getByRole('treeitem')).toHaveText([/invoices\//, /rate/]);
  await expect(button('Backup…')).toHaveAttribute('title', /scoped token gets no .* backups/);
  await main.getByLabel('Search keys').fill('7');
  await main.getByRole('treeitem', { name: 'teams/billing/invoices/7' }).click();
  await expect(button('Edit')).toBeEnabled();
  await main.getByLabel('Search keys').fill('HELLO');
  await button('Search values too').click();
  await expect(main.getByRole('treeitem')).toHaveText(['teams/billing/invoices/7 hello']);
  await main.getByLabel('Search keys').clear();
  await main.getByLabel('Prefix of your token').selectOption('shared');
  await main.getByRole('treeitem', { name: 'motd' }).click();
  await expect(button('Edit')).toBeDisabled();

  await db.lock('teams/billing/run', async () => {
    await dashboard.goTo('data/locks');
    await expect(main.getByRole('rowheader')).toHaveText(['teams/billing/run']);
    await dashboard.goTo('data/leases');
    await expect(main.getByRole('row', { name: 'teams/billing/run' })).toContainText(
      'owned by billing',
    );
  });
  expect(await accessibilityViolations(dashboard)).toEqual([]);
  expect(refused).toEqual([]);
});

test('a scoped token sees only its own queues, and changes only those that it may write', async ({
  page,
}) => {
  for (const prefix of ['teams/billing/', 'teams/sales/', 'shared/']) {
    await queue(admin.withPrefix(prefix), 'mail').add(1, { id: 1 });
  }
  await page.goto(url);
  await page.getByRole('link', { name: 'Jobs in 2 queues' }).click();
  for (const [name, enabled] of Object.entries({ shared: false, billing: true })) {
    await page.getByRole('row', { name }).getByRole('link', { name: '1 waiting' }).click();
    await expect(page.getByRole('button', { name: 'Cancel 1' })).toBeEnabled({ enabled });
    await page.goBack();
  }
});

test('a scoped token renames and duplicates only into its prefixes, and with its own leases', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  const dialog = new CopyDialog(dashboard);
  await dashboard.open();
  await dialog.open('Duplicate', 'shared-motd');
  await dialog.confirm('teams/sales/motd');
  await expect(dialog.root).toContainText('Your token writes only under teams/billing/');
  await dialog.confirm('teams/billing/a');
  await dialog.expectKey('teams/billing/a');
  await dialog.open('Rename', 'teams/billing/a');
  await dialog.confirm('teams/billing/b');
  await dialog.expectKey('teams/billing/b');

  const { id } = await admin.request(
    { method: 'POST', path: '/leases?ttlMs=600000' },
    LeaseGranted,
  );
  await dialog.open('Rename', 'teams/billing/b');
  await admin.touch('teams/billing/b', { lease: id });
  await dialog.confirm('teams/billing/c');
  await expect(dialog.root).toContainText(`only use leases that belong to its name, not ${id}`);
  expect(await admin.getEntry('teams/billing/b')).toMatchObject({ lease: id });
});

test('the verdict names a member whose tokens differ, until it has the same file', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await writeFile(tokensOf('n2'), `${tokens}reader ${'c04d'.repeat(12)} former\n`);
  await expect(page.getByTestId('verdict')).toContainText('At risk: the tokens of n2 differ');
  await expect(page.getByTestId('verdict')).toContainText('Copy the right tokens file');
  expect(await accessibilityViolations(dashboard, ['cluster'], ['light'])).toEqual([]);
  await writeFile(tokensOf('n2'), tokens);
  await dashboard.expectHealthy();
});

// Last, because the nodes stay down.
test('with two of three nodes down elsewhere, the verdict says what the third knows', async ({
  page,
}) => {
  await new Dashboard(page, url).open();
  for (const id of ['n2', 'n3']) nodes.get(id)?.signal('SIGKILL');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'No quorum seen: n1 has no leader and cannot reach n2 and n3.',
  );
  await expect(page.getByRole('button', { name: 'How to repair' })).toBeVisible();
});
