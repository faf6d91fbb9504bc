import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { freePorts, packBuiltPackage, root, samplesOf, userEnvironment } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { pauseAt, replayElection, replayOn } from '../support/pages/replay.js';

const { newFolder, start } = ownPrograms();
const ids = ['n1', 'n2', 'n3'];

const shell = (script: string, cwd: string) =>
  execFileSync('bash', ['-ec', script], { cwd, env: userEnvironment, encoding: 'utf8' });

/**
 * A project with the packed package. It finds all other packages in the checkout, and needs no
 * registry.
 */
function newProject(): string {
  const dir = newFolder();
  const installed = join(dir, 'project/node_modules/quorate');
  mkdirSync(installed, { recursive: true });
  execFileSync('tar', ['-xzf', packBuiltPackage(dir), '--strip-components=1', '-C', installed]);
  symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
  return join(dir, 'project');
}

/**
 * The shell blocks of the tutorial's part on NestJS. Its twelve ports become those from `port` on.
 */
function tutorialBlocks(port: number): string[] {
  const free = (_: string, kind: string, n: string) =>
    String(port + 4 * '389'.indexOf(kind) + Number(n) - 1);
  const blocks = samplesOf('docs/library/tutorial.md', 'shell');
  return blocks
    .slice(blocks.findIndex((block) => block.includes('key-value-nest')))
    .map((block) => block.replaceAll(/\b([389])30(\d)\b/g, free));
}

const variablesIn = (line: string) =>
  Object.fromEntries([...line.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [name!, value]));

test('the dashboard shows the labels, the elections and a divergence of the tutorial’s Nest replicas, and saves no label', async ({
  page,
}, testInfo) => {
  // The service is built three times.
  test.setTimeout(600_000);
  const port = await freePorts(13);
  const [build = '', shared = '', starts = '', connect = '', calls = '', ...later] =
    tutorialBlocks(port);
  const [compare = '', fourth = ''] = later;
  const project = newProject();
  expect(shell(build.replace(/^npm install.*/m, ''), project)).toContain('passed');
  const service = join(project, 'key-value-nest');
  const startReplica = (line: string) =>
    start([line.split(' ').at(-1)!], variablesIn(`${shared} ${line}`), service);
  const startLines = starts.match(/.+/g)!;
  const replicas = startLines.map(startReplica);
  await Promise.all(replicas.map((replica) => replica.printed('listening at')));

  const url = `http://127.0.0.1:${port + 12}`;
  const quorate = join(project, 'node_modules/quorate/built/cli/bin/quorate.js');
  const server = start([quorate, ...connect.trim().split(' ').slice(2), `--port=${port + 12}`], {});
  await server.until('it serves the page', async () => (await fetch(url)).ok);
  const missing: string[] = [];
  page.on('response', (response) => response.status() === 404 && missing.push(response.url()));
  const [dashboard, cluster] = [new Dashboard(page, url), new ClusterPage(page)];
  await dashboard.open();
  await cluster.expectReports(...ids);
  await dashboard.expectHealthy();
  await expect(page.getByRole('navigation', { name: 'Pages' })).toHaveText(
    'Cluster Nodes Metrics',
    {
      useInnerText: true,
    },
  );

  // On a busy machine, a call can meet an election.
  const retried = calls.replaceAll('curl', 'curl --silent --fail --retry 5');
  expect(shell(retried, project)).toContain('{"value":"hello"}');
  await expect(
    cluster.logs.locator('[data-entry^="n3:"]').getByText('set greeting').first(),
  ).toBeVisible();
  await expect(dashboard.main).toContainText('Command “set greeting” was committed');

  const cutOff = await dashboard.leader();
  await cluster.split();
  await dashboard.expectHealth('at-risk');
  await dashboard.leaderAfter(cutOff);
  await cluster.healAll();
  await dashboard.expectHealthy();

  const killed = await dashboard.leader();
  await replicas[ids.indexOf(killed)]!.end('SIGKILL');
  const winner = await dashboard.leaderAfter(killed);
  await replayElection(page, winner);
  await pauseAt(page, 'Majority');
  await expect(replayOn(page)).toContainText('votes are a majority');
  await cluster.button('Back to live').first().click();

  await cluster.button('Timeline').click();
  await cluster.button('Save a recording').click();
  const download = page.waitForEvent('download');
  await cluster.button('Save').click();
  const file = testInfo.outputPath('saved.raftrec');
  await (await download).saveAs(file);
  const saved = gunzipSync(readFileSync(file)).toString();
  expect(saved).toContain('"kind":"mark"');
  expect(saved).not.toMatch(/greeting|hello/);

  const run = (line: string) =>
    spawnSync(process.execPath, [quorate, ...line.trim().split(' ').slice(2)], {
      env: userEnvironment,
      encoding: 'utf8',
    });
  const restartWith = async (source: string) => {
    writeFileSync(sourceFile, source);
    shell('npm run build', service);
    const at = ids.indexOf(killed);
    await replicas[at]!.end('SIGKILL');
    replicas[at] = startReplica(startLines[at]!);
    await replicas[at].printed('listening at');
  };
  const sourceFile = join(service, 'src/store.ts');
  const source = readFileSync(sourceFile, 'utf8');
  const tutorial = readFileSync(join(root, 'docs/library/tutorial.md'), 'utf8');
  const [, right = '', wrong = ''] = /change `(.+?)` to `(.+?)`/.exec(tutorial) ?? [];
  await restartWith(source.replace(right, wrong));
  const differs = `another on ${killed}.`;
  expect(run(compare)).toMatchObject({ status: 1, stdout: expect.stringContaining(differs) });
  await dashboard.goTo('nodes');
  await cluster.button('Compare replicas').click();
  const result = page.getByRole('dialog').getByRole('status');
  await expect(result).toContainText(differs);
  await expect(result).toContainText('Check that apply uses no clock');
  await page.keyboard.press('Escape');

  await restartWith(source);
  const [startLine = '', add = ''] = fourth.match(/.+/g)!;
  const added = startReplica(startLine);
  await added.printed(/127\S+/.exec(add)![0]);
  expect(run(add)).toMatchObject({ status: 0 });
  await added.printed('listening at');
  await expect(dashboard.main.locator('tr[data-node="n4"]')).toHaveAttribute(
    'data-membership',
    'voter',
  );
  await expect(async () => {
    await page.keyboard.press('Escape');
    await cluster.button('Compare replicas').click();
    await expect(result).toContainText('is equal on n1, n2, n3, n4.', { timeout: 10_000 });
  }).toPass();
  expect(missing).toEqual([]);
});

test('the commands of How to repair recover the tutorial’s Nest replicas from a lost quorum', async ({
  page,
}) => {
  test.slow();
  const port = await freePorts(13);
  const [build = '', shared = '', starts = '', connect = '', calls = ''] = tutorialBlocks(port);
  const project = newProject();
  const service = join(project, 'key-value-nest');
  const quorate = join(project, 'node_modules/quorate/built/cli/bin/quorate.js');
  shell(build.replaceAll(/^npm (install|test).*/gm, ''), project);
  // In place of `npm install`, which would link the command.
  mkdirSync(join(service, 'node_modules/.bin'), { recursive: true });
  symlinkSync(quorate, join(service, 'node_modules/.bin/quorate'));
  const startReplica = (id: string) => {
    const line = starts.match(/.+/g)![ids.indexOf(id)]!;
    return start([line.split(' ').at(-1)!], variablesIn(`${shared} ${line}`), service);
  };
  const replicas = ids.map(startReplica);
  await Promise.all(replicas.map((replica) => replica.printed('listening at')));
  const url = `http://127.0.0.1:${port + 12}`;
  const server = start([quorate, ...connect.trim().split(' ').slice(2), `--port=${port + 12}`], {});
  await server.until('it serves the page', async () => (await fetch(url)).ok);

  const dashboard = new Dashboard(page, url);
  const dialog = page.getByRole('dialog');
  const events = page.getByRole('list', { name: 'Events' });
  const [write, read] = calls.replaceAll('curl', 'curl --silent --fail --retry 5').split('\n');
  await dashboard.open();
  await dashboard.expectHealthy();
  expect(shell(`${write}\n${read}`, service)).toContain('{"value":"hello"}');

  await Promise.all(replicas.slice(0, 2).map((replica) => replica.end('SIGKILL')));
  await page.getByRole('button', { name: 'How to repair' }).click();
  await expect(dialog).toContainText('Start n1 and n2 with their data.');
  shell('rm -r .quorate-state/n1 .quorate-state/n2', service);
  for (const id of ['n1', 'n2']) startReplica(id);
  await expect(dialog).toContainText('the quorum is lost permanently');
  await dialog.getByRole('button', { name: 'Show the recovery’s commands' }).click();
  await expect(dialog).toContainText('Stop n3.');
  await expect(dialog).not.toContainText('leases');
  await replicas[2]!.stop();
  const [, recover = '', add = ''] = await dialog.locator('pre').allInnerTexts();
  shell(`${shared}\n${recover}`, service);
  await startReplica('n3').printed('listening at');
  await dashboard.expectLeader('n3');
  shell(add, service);

  await dialog.getByRole('button', { name: 'Close' }).click();
  await dashboard.expectHealthy();
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters');
  await expect(events).toContainText(/n2 joined as a voter.*recovered from n3/s);
  await expect(events).not.toContainText(/(?<!If )n\d was removed|became a learner/);
  expect(shell(read!, service)).toContain('{"value":"hello"}');
});
