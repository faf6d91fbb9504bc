import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectNode } from '@quorate/client';
import { expect } from '@playwright/test';
import { freePorts } from '../../tools/lib/free-ports.mjs';
import { Dashboard } from '../support/dashboard.js';
import { pageTest as test } from '../support/page-test.js';
import { ReverseProxy } from '../support/reverse-proxy.js';

const token = '3f9c'.repeat(12);
let dir: string;
let supervisor: ChildProcess;
let proxy: ReverseProxy;

test.use({ httpCredentials: { username: 'user', password: 'password' } });

test.beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
  const tokens = join(dir, 'tokens');
  await writeFile(tokens, `operator ${token} admin\n`);
  const port = await freePorts(3);
  const program = createRequire(import.meta.url).resolve('@quorate/supervisor');
  const ports = [`--port=${port}`, `--http-port=${port + 1}`, `--raft-port=${port + 2}`];
  supervisor = spawn(process.execPath, [program, '--nodes=1', `--data-dir=${dir}`, ...ports], {
    env: { ...process.env, QUORATE_TOKENS_FILE: tokens, QUORATE_TOKEN: token },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  proxy = await ReverseProxy.start(port, 'user:password');
  const node = connectNode(`http://127.0.0.1:${port}/nodes/n1`);
  await expect(() => node.set('greeting', 'hello')).toPass();
});

test.afterAll(async () => {
  if (supervisor.kill('SIGTERM')) await once(supervisor, 'exit');
  await proxy.stop();
  await rm(dir, { recursive: true });
});

test("behind a proxy with a password, the dashboard uses the supervisor's token", async ({
  page,
}) => {
  const dashboard = new Dashboard(page, proxy.url);
  await dashboard.open();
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
