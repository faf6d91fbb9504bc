import { exec } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import type { StateHash } from '@quorate/contract';
import { freePorts, root, userEnvironment } from '@quorate/test-kit';
import { Cluster } from '../support/cluster.js';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';

const { newFolder, start } = ownPrograms();
const quorate = join(root, 'apps/cli/bin/quorate.js');
const keys = ['apple', 'pear', 'plum'];

let cluster: Cluster;
let project: string;

test.beforeEach(async () => {
  cluster = await Cluster.start();
  project = newFolder();
  // In place of `npm install`, which would link the command.
  mkdirSync(join(project, 'node_modules/.bin'), { recursive: true });
  symlinkSync(quorate, join(project, 'node_modules/.bin/quorate'));
});
test.afterEach(() => cluster.stop());
test.use({ viewport: { width: 1366, height: 650 } });

const run = (commands: string, variables = {}) =>
  promisify(exec)(`set -e\n${commands}`, {
    cwd: project,
    env: { ...userEnvironment, ...variables },
  });

/**
 * Each call of the result opens the dialog, reads the next step, closes it, and returns the
 * commands.
 */
function stepsOn(page: Page) {
  const dialog = page.getByRole('dialog');
  let read = 0;
  return async (text: string | RegExp): Promise<string> => {
    await page.getByRole('button', { name: 'Show the steps' }).click();
    const step = dialog.getByRole('listitem').nth(read++);
    await expect(step).toContainText(text);
    const commands = await step.locator('pre').allInnerTexts();
    await dialog.getByRole('button', { name: 'Close' }).click();
    return commands.join('');
  };
}

/** The page and its server may not know the latest change of the cluster yet. */
function compareUntil(page: Page, text: string | RegExp): Promise<void> {
  const dialog = page.getByRole('dialog');
  return expect(async () => {
    await dialog.getByRole('button', { name: 'Compare again' }).click();
    await dialog.getByRole('table').waitFor();
    expect(await dialog.textContent()).toMatch(text);
  }).toPass();
}

test('the steps of How to repair outlast their dialog, and end with one healthy cluster and all keys', async ({
  page,
}) => {
  // The dashboard runs n1, n2 and n3. The voters n4 and n5 are started by hand.
  const port = await freePorts(4);
  const variablesOf = (n: number) => ({
    RAFT_NODE_ID: `n${n}`,
    HTTP_SERVER_PORT: String(port + n - 4),
    RAFT_SERVER_PORT: String(port + n - 2),
    RAFT_VOLUME_DIR: join(project, `n${n}`),
    RAFT_ELECTION_MS: '1500-2500',
  });
  async function startByHand(n: number) {
    const node = start([quorate, 'node'], variablesOf(n), project);
    await node.printed('listening:');
    return node;
  }
  const [n4, n5] = await Promise.all([startByHand(4), startByHand(5)]);
  for (const n of [4, 5]) {
    const query = `nodeId=n${n}&raftPort=${variablesOf(n).RAFT_SERVER_PORT}&host=127.0.0.1`;
    await expect(() => cluster.request('n1', 'POST', `/join?${query}`)).toPass();
  }
  const dashboard = new Dashboard(page, cluster.url);
  const verdict = page.getByTestId('verdict');
  await dashboard.open();
  await expect(verdict).toContainText('5 of 5 voters');

  // n3 misses the keys, so n4 has the newest log of the two survivors.
  await cluster.act('n3', 'stop');
  const n4Url = `http://127.0.0.1:${port}`;
  for (const key of keys) {
    const write = () => fetch(`${n4Url}/kv/${key}`, { method: 'PUT', body: key });
    await expect.poll(async () => (await write()).ok).toBe(true);
  }
  await expect.poll(async () => (await fetch(`${n4Url}/kv/plum`)).text()).toBe('plum');
  await Promise.all([cluster.act('n1', 'kill'), cluster.act('n2', 'kill'), n5.end('SIGKILL')]);
  for (const id of ['n1', 'n2']) await cluster.act(id, 'wipe');
  await cluster.until('n4 to have no leader', async () => {
    const { leader } = (await (await fetch(`${n4Url}/status`)).json()) as { leader: unknown };
    return leader === null;
  });
  await cluster.act('n3', 'start');
  await expect(verdict).toContainText('2 of 5 voters');

  const dialog = page.getByRole('dialog');
  const banner = page.getByRole('region', { name: 'Repair' });
  await page.getByRole('button', { name: 'How to repair' }).click();
  await expect(dialog).toContainText('Recover only if its data is permanently lost');
  await dialog.getByRole('button', { name: 'Close' }).click();
  // On a busy machine, a survivor's report may be late at the moment of the click.
  await expect(async () => {
    if (await banner.isVisible()) await banner.getByRole('button', { name: 'Leave' }).click();
    await page.getByRole('button', { name: 'How to repair' }).click();
    await dialog.getByRole('button', { name: 'Show the recovery’s commands' }).click();
    const steps = await dialog.getByRole('list').innerText();
    await dialog.getByRole('button', { name: 'Close' }).click();
    expect(steps).toContain('Stop n4 and n3.');
  }).toPass();

  const nextStep = stepsOn(page);
  const checks = (await nextStep('Check the quorum.')).split('\n');
  expect(checks).toHaveLength(3);
  await Promise.all(checks.map((check) => expect(run(check)).rejects.toMatchObject({ code: 1 })));

  await nextStep('Stop n4 and n3.');
  await Promise.all([n4.stop(), dashboard.actAndConfirm('n3', 'Stop')]);
  await expect(dashboard.panel('n3').getByRole('button', { name: 'Start n3' })).toBeVisible();
  await page.reload();

  await run(await nextStep('Recover n4, and no other node.'), variablesOf(4));

  await nextStep('Start n4 at its old address');
  await startByHand(4);
  await dashboard.expectLeader('n4');

  await dashboard.act('n3', 'Wipe');
  await expect(dialog).toContainText('It belongs to a replaced cluster, whose successor serves.');
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  const move = await nextStep(/Keep the old volumes of n3 and n5.*For n5, move everything/);
  await run(move);
  expect(existsSync(join(move.split(' ').at(-1)!, 'identity.json'))).toBe(true);
  renameSync(join(project, 'n5'), join(project, 'n5.old'));

  const add = await nextStep('Start n1, n2, n3 and n5 with empty volumes');
  await Promise.all([startByHand(5), ...['n1', 'n2', 'n3'].map((id) => cluster.act(id, 'start'))]);
  await run(add);

  await expect(banner).toBeHidden();
  await dashboard.goTo('cluster');
  await dashboard.expectHealthy();
  await expect(verdict).toContainText('5 of 5 voters');
  for (const key of keys) await expect.poll(() => cluster.get('n1', key)).toBe(key);
  await dashboard.goTo('nodes');
  await page.getByRole('button', { name: 'Compare replicas' }).click();
  await compareUntil(page, /is equal on (n\d, ){4}n\d\./);
});

test('Compare replicas names a paused or partitioned member, and its commands repair a difference', async ({
  page,
}) => {
  const dashboard = new Dashboard(page, cluster.url);
  const dialog = page.getByRole('dialog');
  const banner = page.getByRole('region', { name: 'Repair' });
  const click = (name: string) => page.getByRole('button', { name }).click();
  const act = (action: 'start' | 'stop', ...ids: string[]) =>
    Promise.all(ids.map((id) => cluster.act(id, action)));
  await dashboard.open();
  await dashboard.expectHealthy();
  const [leader, follower] = [await dashboard.leader(), await dashboard.follower()];
  await dashboard.goTo('nodes');
  await click('Compare replicas');
  await compareUntil(page, 'is equal on n1, n2, n3.');

  await cluster.act(follower, 'pause');
  await dashboard.expectHealth('at-risk');
  await compareUntil(page, 'It is paused.');
  await cluster.act(follower, 'resume');
  await dashboard.expectHealthy();
  const others = ['n1', 'n2', 'n3'].filter((id) => id !== follower);
  for (const id of others) await cluster.fault(id, follower, { type: 'cut' });
  await dashboard.expectHealth('at-risk');
  await expect.poll(async () => (await cluster.set(leader, 'apple', 'red')).ok).toBe(true);
  await compareUntil(page, `It is partitioned from ${others.join(' and ')}`);
  for (const id of others) await cluster.request(id, 'DELETE', '/faults');

  // The store is deterministic, so only the response can differ.
  await page.route('**/hash?*', async (route) => {
    const response = await route.fetch();
    const json = (await response.json()) as StateHash;
    const hash = json.id === 'n3' && json.hash ? '0'.repeat(64) : json.hash;
    await route.fulfill({ response, json: { ...json, hash } });
  });
  async function keepStateOf(ids: string) {
    await compareUntil(page, 'Show how to keep the state of n3');
    await click(`Show how to keep the state of ${ids}`);
    await dialog.getByRole('listitem').first().waitFor();
    await dialog.getByRole('button', { name: 'Close' }).click();
    return stepsOn(page);
  }

  let nextStep = await keepStateOf('n1 and n2');
  await nextStep('Stop n3');
  await act('stop', 'n3');
  await run(await nextStep('Keep the old volume of n3'));
  let add = await nextStep('Start n3 with an empty volume');
  await act('start', 'n3');
  await run(add);
  await expect(banner).toBeHidden();

  await click('Compare replicas');
  nextStep = await keepStateOf('n3');
  await run(await nextStep('back up n3'));
  await nextStep(/stop n\d, n\d and n\d/);
  await act('stop', 'n1', 'n2', 'n3');
  await run(await nextStep('Keep the old volumes'));
  await run(await nextStep('Restore n3'));
  await nextStep('Start n3');
  await act('start', 'n3');
  add = await nextStep(/Start n\d and n\d with empty volumes/);
  await act('start', 'n1', 'n2');
  await run(add);
  await expect(banner).toBeHidden();
  await dashboard.expectHealthy();
  await expect.poll(() => cluster.get('n1', 'apple')).toBe('red');
});
