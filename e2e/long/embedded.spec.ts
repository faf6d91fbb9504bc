import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { freePorts } from '../../tools/lib/free-ports.mjs';
import { accessibilityViolations } from '../support/accessibility.js';
import { Dashboard } from '../support/dashboard.js';
import { pageTest as test } from '../support/page-test.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Without the settings of this repository, which `npm run` passes on. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)),
);

const programs: ChildProcess[] = [];
let dir: string;
let port: number;

function npm(cwd: string, ...args: string[]): string {
  return execFileSync('npm', args, { cwd, env, encoding: 'utf8' }).trim();
}

function start(program: string, args: readonly string[], variables = {}): void {
  programs.push(
    spawn(process.execPath, [program, ...args], {
      cwd: dir,
      env: { ...env, ...variables },
      stdio: ['ignore', 'ignore', 'inherit'],
    }),
  );
}

async function untilOk(url: string): Promise<void> {
  await expect(async () => expect((await fetch(url)).ok).toBe(true)).toPass({ timeout: 90_000 });
}

async function addApple(): Promise<void> {
  const { status } = await fetch(`http://127.0.0.1:${port}/stock/apple`, { method: 'POST' });
  expect(status).toBe(201);
}

test.beforeAll(async () => {
  test.setTimeout(900_000);
  dir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
  await cp(join(root, 'examples/nest'), dir, { recursive: true });
  const packed = npm(root, 'pack', '--silent', '--pack-destination', dir);
  npm(dir, 'install', '--loglevel=error', '--prefer-offline', '--no-audit', `./${packed}`);
  npm(dir, 'run', 'build');

  port = await freePorts(3);
  const nodeUrl = `http://127.0.0.1:${port + 1}`;
  start('dist/main.js', [], { PORT: String(port), HTTP_SERVER_PORT: String(port + 1) });
  await untilOk(`http://127.0.0.1:${port}/stock/apple`);
  start('node_modules/.bin/quorate', ['dashboard', `--connect=${nodeUrl}`, `--port=${port + 2}`]);
  await untilOk(`http://127.0.0.1:${port + 2}`);
});

test.afterAll(async () => {
  for (const program of programs) {
    if (program.kill('SIGTERM')) await once(program, 'exit');
  }
  await rm(dir, { recursive: true });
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
  await page.getByTestId('logs').getByText('add', { exact: true }).last().click();
  await expect(page.getByRole('complementary').getByText('stock: add')).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await dashboard.goTo('data/states');
  await expect(apple).toHaveText('apple: 3');
  expect(await dashboard.overflow()).toBe(0);
});
