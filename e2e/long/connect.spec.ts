import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { connectNode } from '@quorate/client';
import { eventually, freePorts } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { logIn, loginLinkOf, ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { ReverseProxy } from '../support/reverse-proxy.js';

const operator = '3f9c'.repeat(12);
const reader = '71ad'.repeat(12);
const { newFolder, start } = ownPrograms();
let supervisorUrl: string;
/** Of a dashboard that connects to the cluster with the reader's token. */
let url: string;
let loginLink: string;
let nodePorts: number[];

test.beforeAll(async () => {
  const dir = newFolder();
  const tokens = join(dir, 'tokens');
  await writeFile(tokens, `operator ${operator} admin\nreader ${reader} guest\n`);
  const port = await freePorts(8);
  supervisorUrl = `http://127.0.0.1:${port}`;
  url = `http://127.0.0.1:${port + 1}`;
  nodePorts = [port + 2, port + 3, port + 4];
  const nodeUrl = `http://127.0.0.1:${port + 2}`;
  start(
    [
      supervisor,
      `--data-dir=${dir}`,
      `--port=${port}`,
      `--http-port=${port + 2}`,
      `--raft-port=${port + 5}`,
    ],
    { QUORATE_TOKENS_FILE: tokens, QUORATE_TOKEN: operator, QUORATE_QUOTA: '1MiB' },
  );
  await eventually(() => connectNode(nodeUrl, { token: operator }).set('greeting', 'hello'));
  const options = [`--connect=${nodeUrl}`, `--port=${port + 1}`];
  loginLink = await loginLinkOf(start([supervisor, ...options], { QUORATE_TOKEN: reader }));
  await eventually(() => connectNode(`${url}/nodes/n3`, { token: reader }).get('greeting'));
});

test.beforeEach(({ page }) => logIn(page, loginLink));

test("a reader sees why actions are disabled, enters an operator's token, and forgets it again", async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  await page.goto(`${url}/#/nodes`);
  await expect(button('Take a snapshot on n2')).toHaveAttribute('title', /the role operator/);
  await expect(button('Take a snapshot on n2')).toBeDisabled();

  await button('Role: reader').click();
  await button('Use another token').click();
  await page.getByLabel('Token', { exact: true }).fill(operator);
  await button('Use this token').click();
  await button('Role: operator').click();
  await expect(button('Take a snapshot on n2')).toBeEnabled();

  await button('Forget token').click();
  await expect(button('Role: reader')).toBeVisible();
  await expect(button('Take a snapshot on n2')).toBeDisabled();
});

test('a cluster that runs elsewhere offers Join by address, but neither lessons nor a new process', async ({
  page,
}) => {
  await page.goto(url);
  await new Dashboard(page, url).expectHealthy();
  await page.getByRole('button', { name: 'Role: reader' }).click();
  await page.getByRole('button', { name: 'Use another token' }).click();
  await page.getByLabel('Token', { exact: true }).fill(operator);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Join a node' }).click();
  await expect(page.getByRole('textbox', { name: 'Peer address' })).toBeFocused();
  await expect(page.getByText(/^\s*(Start a new local node|Lessons)$/)).toHaveCount(0);
});

test("a node that is killed elsewhere causes no errors in the browser's console", async ({
  page,
}) => {
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await dashboard.expectHealthy();
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  const control = { method: 'POST', headers: { authorization: `Bearer ${operator}` } };
  await fetch(`${supervisorUrl}/api/nodes/n3/kill`, control);
  for (let probe = 0; probe < 3; probe += 1) await page.waitForResponse('**/n3/health/live');
  await dashboard.expectHealth('at-risk');
  await fetch(`${supervisorUrl}/api/nodes/n3/start`, control);
  await dashboard.expectHealthy();
  expect(errors).toEqual([]);
});

test('with a mistyped token the verdict is unknown, also after a reload', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name });
  const headline = page.getByRole('heading', { level: 1, includeHidden: true });
  await page.goto(url);
  await button('Role: reader').click();
  await button('Use another token').click();
  await page.getByLabel('Token', { exact: true }).fill(`${operator}x`);
  await button('Use this token').click();
  await expect(headline).toHaveText('Unknown: the token was rejected.');
  await page.reload();
  await expect(headline).toHaveText('Unknown: the token was rejected.');
});

test('the verdict warns of a store that is almost full, and says when it is full', async ({
  page,
}) => {
  const db = connectNode(`${url}/nodes/n1`, { token: operator });
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await db.set('large', 'x'.repeat(900_000));
  await expect(page.getByTestId('verdict')).toContainText('At risk: the store is 85 % full.');
  await db.set('large', 'x'.repeat(1_045_000));
  await dashboard.expectHealth('full');
  await expect(page.getByTestId('verdict')).toContainText(/are rejected.*Remove keys/s);
  await db.remove('large');
  await dashboard.expectHealthy();
});

test('a load balancer is not taken for one of the nodes behind it', async ({ page }) => {
  const balancer = await ReverseProxy.start(nodePorts);
  const port = await freePorts(1);
  const dashboard = new Dashboard(page, `http://127.0.0.1:${port}`);
  const options = [`--connect=${balancer.url}`, `--port=${port}`];
  await logIn(page, await loginLinkOf(start([supervisor, ...options], { QUORATE_TOKEN: reader })));
  await dashboard.open();
  for (let load = 0; load < 3; load += 1) {
    await page.reload();
    await expect(dashboard.banner.getByTitle('3 of 3 nodes connected')).toBeVisible();
    await dashboard.expectHealthy();
  }
  await balancer.stop();
});

test('behind a proxy that passes no WebSockets, the verdict is unknown and names that cause', async ({
  page,
}) => {
  const proxy = await ReverseProxy.start(Number(new URL(url).port));
  const verdict = page.getByTestId('verdict');
  proxy.refusedSockets = /^\/nodes\//;
  await page.goto(`${proxy.url}login${new URL(loginLink).hash}`);
  await expect(verdict).toContainText('Unknown: no WebSocket reaches n1, n2 and n3.');
  await expect(verdict).not.toContainText('QUORATE_ALLOWED_ORIGINS');

  proxy.refusedSockets = /./;
  await page.reload();
  await expect(verdict).toContainText('Unknown: no WebSocket reaches the dashboard server.');
  await proxy.stop();
});
