import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { connectNode } from '@quorate/client';
import { freePorts } from '../../tools/lib/free-ports.mjs';
import { Dashboard } from '../support/dashboard.js';
import { pageTest as test } from '../support/page-test.js';

const operator = '3f9c'.repeat(12);
const reader = '71ad'.repeat(12);
const programs: ChildProcess[] = [];
let dir: string;
let supervisorUrl: string;
/** Of a dashboard that connects to the cluster with the reader's token. */
let url: string;

function start(args: readonly string[], env: NodeJS.ProcessEnv): void {
  const program = createRequire(import.meta.url).resolve('@quorate/supervisor');
  programs.push(
    spawn(process.execPath, [program, ...args], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'ignore', 'inherit'],
    }),
  );
}

test.beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
  const tokens = join(dir, 'tokens');
  await writeFile(tokens, `operator ${operator} admin\nreader ${reader} guest\n`);
  const port = await freePorts(8);
  supervisorUrl = `http://127.0.0.1:${port}`;
  url = `http://127.0.0.1:${port + 1}`;
  const nodeUrl = `http://127.0.0.1:${port + 2}`;
  start(
    [`--data-dir=${dir}`, `--port=${port}`, `--http-port=${port + 2}`, `--raft-port=${port + 5}`],
    { QUORATE_TOKENS_FILE: tokens, QUORATE_TOKEN: operator },
  );
  await expect(() => connectNode(nodeUrl, { token: operator }).set('greeting', 'hello')).toPass({
    timeout: 90_000,
  });
  start([`--connect=${nodeUrl}`, `--port=${port + 1}`], { QUORATE_TOKEN: reader });
  await expect(() => connectNode(`${url}/nodes/n3`).get('greeting')).toPass({ timeout: 90_000 });
});

test.afterAll(async () => {
  for (const program of programs) {
    if (program.kill('SIGTERM')) await once(program, 'exit');
  }
  await rm(dir, { recursive: true });
});

test("a reader sees why actions are disabled, enters an operator's token, and forgets it again", async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  await page.goto(`${url}/#/members`);
  await expect(button('Demote n2')).toHaveAttribute('title', /the role operator/);
  await expect(button('Demote n2')).toBeDisabled();

  await button('Role: reader').click();
  await button('Use another token').click();
  await page.getByLabel('Token', { exact: true }).fill(operator);
  await button('Use this token').click();
  await button('Role: operator').click();
  await expect(button('Demote n2')).toBeEnabled();

  await button('Forget token').click();
  await expect(button('Role: reader')).toBeVisible();
  await expect(button('Demote n2')).toBeDisabled();
});

test('a cluster that runs elsewhere offers neither lessons nor a new process', async ({ page }) => {
  await page.goto(`${url}/#/nodes?add=node`);
  await new Dashboard(page, url).expectHealthy();
  await expect(page.getByRole('textbox', { name: 'Peer address' })).toBeVisible();
  await expect(page.getByText(/^(Start a new node|Lessons)$/)).toHaveCount(0);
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
  await fetch(`${supervisorUrl}/api/nodes/n3/kill`, { method: 'POST' });
  for (let probe = 0; probe < 3; probe += 1) await page.waitForResponse('**/n3/health/live');
  await dashboard.expectHealth('at-risk');
  await fetch(`${supervisorUrl}/api/nodes/n3/start`, { method: 'POST' });
  await dashboard.expectHealthy();
  expect(errors).toEqual([]);
});
