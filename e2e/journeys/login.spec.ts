import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { freePorts } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { loginLinkOf, ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';

const operator = '3f9c'.repeat(12);
const reader = '71ad'.repeat(12);
const { newFolder, start } = ownPrograms();
/** Of the local cluster, with the operator's token, and of a dashboard that connects to it with the reader's. */
let links: { local: string; connected: string };

test.beforeAll(async () => {
  const dir = newFolder();
  const tokens = join(dir, 'tokens');
  await writeFile(tokens, `operator ${operator} admin\nreader ${reader} guest\n`);
  const port = await freePorts(8);
  const ports = [`--port=${port}`, `--http-port=${port + 2}`, `--raft-port=${port + 5}`];
  const local = start([supervisor, `--data-dir=${dir}`, ...ports], {
    QUORATE_TOKENS_FILE: tokens,
    QUORATE_TOKEN: operator,
    // A busy machine must not change the leader.
    RAFT_ELECTION_MS: '3000-6000',
  });
  await local.printed('Ctrl-C');
  const connected = start([supervisor, `--connect=127.0.0.1:${port + 2}`, `--port=${port + 1}`], {
    QUORATE_TOKEN: reader,
  });
  links = { local: await loginLinkOf(local), connected: await loginLinkOf(connected) };
});

test("each login link gives its server's role, and its secret leaves the address bar", async ({
  page,
}) => {
  const { origin } = new URL(links.local);
  const dashboard = new Dashboard(page, origin);
  const role = page.getByRole('button', { name: /^Role: / });
  await page.goto(links.connected);
  await expect(role).toHaveAccessibleName('Role: reader');
  await page.goto(links.local);
  await expect(role).toHaveAccessibleName('Role: operator');
  expect(page.url()).not.toMatch(/login|secret/);
  expect(await page.evaluate(() => document.cookie)).toBe('');
  await dashboard.expectHealthy();
  await dashboard.set('greeting', 'hello');
  await dashboard.openNode('n3');
  await expect(dashboard.panel('n3')).toContainText('listening');

  await page.goBack();
  expect(page.url()).not.toMatch(/login|secret/);
  await page.goto(new URL(links.connected).origin);
  await expect(role).toHaveAccessibleName('Role: reader');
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
