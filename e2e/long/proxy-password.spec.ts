import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { connectNode } from '@quorate/client';
import { eventually, freePorts } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { loginLinkOf, ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { ReverseProxy } from '../support/reverse-proxy.js';

const token = '3f9c'.repeat(12);
const { newFolder, start } = ownPrograms();
let proxy: ReverseProxy;
let loginLink: URL;

test.use({ httpCredentials: { username: 'user', password: 'password' } });

test.beforeAll(async () => {
  const dir = newFolder();
  const tokens = join(dir, 'tokens');
  await writeFile(tokens, `operator ${token} admin\n`);
  const port = await freePorts(3);
  const ports = [`--port=${port}`, `--http-port=${port + 1}`, `--raft-port=${port + 2}`];
  const server = start([supervisor, '--nodes=1', `--data-dir=${dir}`, ...ports], {
    QUORATE_TOKENS_FILE: tokens,
    QUORATE_TOKEN: token,
  });
  loginLink = new URL(await loginLinkOf(server));
  proxy = await ReverseProxy.start(port, { login: 'user:password' });
  const node = connectNode(`http://127.0.0.1:${port}/nodes/n1`, { token });
  await eventually(() => node.set('greeting', 'hello'));
});

test.afterAll(() => proxy.stop());

test("behind a proxy with a password, the login link gives the supervisor's token", async ({
  page,
}) => {
  const dashboard = new Dashboard(page, proxy.url);
  await page.goto(`${proxy.url}login${loginLink.hash}`);
  await expect(page).toHaveURL(
    (url) => url.href.startsWith(proxy.url) && !url.href.includes('login'),
  );
  await dashboard.goTo('data');
  await expect(dashboard.main.getByRole('tree').getByText('greeting')).toBeVisible();
});

test('behind a proxy with a password, the dashboard uses a token that its user enters', async ({
  page,
}) => {
  await page.addInitScript(() => sessionStorage.setItem('quorate.token', 'replaced'));
  const statuses: number[] = [];
  const dashboard = new Dashboard(page, proxy.url);
  await dashboard.open();
  page.on('response', (response) => statuses.push(response.status()));
  await page.getByLabel('Token', { exact: true }).fill(token);
  await page.getByRole('button', { name: 'Use this token' }).click();
  await dashboard.goTo('data');
  await expect(dashboard.main.getByRole('tree').getByText('greeting')).toBeVisible();
  expect(statuses).not.toContain(401);
});
