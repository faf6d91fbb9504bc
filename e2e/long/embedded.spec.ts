import { execFileSync } from 'node:child_process';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { freePorts, until } from '@quorate/test-kit';
import { accessibilityViolations } from '../support/accessibility.js';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Without the settings of this repository, which `npm run` passes on. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)),
);

const { newFolder, start } = ownPrograms();
let dir: string;
let port: number;

function npm(cwd: string, ...args: string[]): string {
  return execFileSync('npm', args, { cwd, env, encoding: 'utf8' }).trim();
}

const untilOk = (url: string) => until(`${url} answers`, async () => (await fetch(url)).ok);

async function addApple(): Promise<void> {
  const { status } = await fetch(`http://127.0.0.1:${port}/stock/apple`, { method: 'POST' });
  expect(status).toBe(201);
}

test.beforeAll(async () => {
  test.setTimeout(900_000);
  dir = newFolder();
  await cp(join(root, 'examples/nest'), dir, { recursive: true });
  const packed = npm(root, 'pack', '--silent', '--pack-destination', dir);
  npm(dir, 'install', '--loglevel=error', '--prefer-offline', '--no-audit', `./${packed}`);
  npm(dir, 'run', 'build');

  port = await freePorts(3);
  const nodeUrl = `http://127.0.0.1:${port + 1}`;
  start(['dist/main.js'], { PORT: String(port), HTTP_SERVER_PORT: String(port + 1) }, dir);
  await untilOk(`http://127.0.0.1:${port}/stock/apple`);
  const options = [`--connect=${nodeUrl}`, `--port=${port + 2}`];
  start(['node_modules/.bin/quorate', 'dashboard', ...options], {}, dir);
  await untilOk(`http://127.0.0.1:${port + 2}`);
});

test('the dashboard of the installed Nest example shows how an action changes a state, and names it in the log', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, `http://127.0.0.1:${port + 2}/#/data`);
  await dashboard.open();
  await addApple();
  await page.getByRole('link', { name: 'States' }).click();
  const apple = page.getByRole('treeitem', { name: /^apple/ });
  await expect(apple).toHaveText('apple: 1');
  await apple.click();
  await addApple();
  await expect(apple).toHaveText('apple: 2');
  await expect(dashboard.main.locator('[data-field=value]')).toHaveText('2');
  expect(await accessibilityViolations(dashboard, ['data/states'])).toEqual([]);

  await addApple();
  await dashboard.goTo('cluster');
  // The latest entry appears only when the page has read it.
  await expect(async () => {
    await page.getByTestId('logs').getByText('add', { exact: true }).last().click();
    await expect(page.getByRole('complementary')).toContainText('add("apple", 1) returned 3', {
      timeout: 3_000,
    });
  }).toPass();
  await expect(page.getByRole('complementary').getByText('stock: add')).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await dashboard.goTo('data/states');
  await expect(apple).toHaveText('apple: 3');
  expect(await dashboard.overflow()).toBe(0);
});

test('a user finds the action that changed a value, with its arguments, result and time', async ({
  page,
}) => {
  const call = (method: string, sku: string) =>
    fetch(`http://127.0.0.1:${port}/stock/${encodeURIComponent(sku)}`, { method });
  await call('POST', 'pear');
  const dashboard = new Dashboard(page, `http://127.0.0.1:${port + 2}/#/data/states`);
  await dashboard.open();
  const actions = page.getByRole('list', { name: 'Actions' }).getByRole('listitem');
  await expect(actions.first()).toContainText('add("pear", 1) returned 1');

  await call('DELETE', 'pear');
  await call('POST', '<b>');
  await expect(actions.first()).toContainText('stock/<b> = 1');

  await page.getByRole('treeitem', { name: /^pear/ }).click();
  await expect(actions).toHaveText([
    /^\d\d:\d\d:\d\d · from \S+ · entry \d+\s+take\("pear", 1\) returned 0\s+stock\/pear = 0/,
    /^\s*from .*add\("pear", 1\)/s,
    /The initial state/,
  ]);
  expect(await accessibilityViolations(dashboard, ['data/states'])).toEqual([]);
});

test('an order appears live at all three replicas, and its mail is sent once', async ({
  page,
  context,
}) => {
  const first = await freePorts(9);
  const members = [0, 1, 2].map((n) => `n${n}=127.0.0.1:${first + 3 + n}`).join();
  const replicas = [0, 1, 2].map((n) => {
    const variables = {
      PORT: String(first + n),
      HTTP_SERVER_PORT: String(first + 6 + n),
      RAFT_NODE_ID: `n${n}`,
      RAFT_INITIAL_MEMBERS: members,
      RAFT_VOLUME_DIR: newFolder(),
    };
    return start(['dist/main.js'], variables, dir);
  });
  const pages = [page, await context.newPage(), await context.newPage()];
  for (const [n, one] of pages.entries()) {
    const url = `http://127.0.0.1:${first + n}/orders`;
    await untilOk(url);
    await one.goto(url);
    await expect(one.getByRole('status')).toHaveText('Live');
  }
  const sent: string[] = [];
  async function order(to: string, shownOn: typeof pages): Promise<void> {
    await page.getByLabel('Mail address').fill(to);
    await page.getByRole('button', { name: 'Order' }).click();
    sent.push(`${to}: mail sent`);
    for (const one of shownOn) await expect(one.getByRole('listitem')).toHaveText(sent);
  }

  await order('ann@example.com', pages);
  await replicas[2]!.end('SIGTERM');
  await order('ben@example.com', pages.slice(0, 2));
  await page.reload();
  await expect(page.getByRole('listitem')).toHaveCount(2);
  const log = () => replicas.map(({ output }) => output).join();
  await expect.poll(() => log().match(/Sent the mail/g)).toHaveLength(2);
});
