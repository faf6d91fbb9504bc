import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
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
 * The shell blocks of the tutorial's part on NestJS. Its nine ports become those from `port` on.
 */
function tutorialBlocks(port: number): string[] {
  const free = (_: string, kind: string, n: string) =>
    String(port + 3 * '389'.indexOf(kind) + Number(n) - 1);
  const blocks = samplesOf('docs/library/tutorial.md', 'shell');
  return blocks
    .slice(blocks.findIndex((block) => block.includes('key-value-nest')))
    .map((block) => block.replaceAll(/\b([389])30(\d)\b/g, free));
}

const variablesIn = (line: string) =>
  Object.fromEntries([...line.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [name!, value]));

test('the dashboard shows the labels and the elections of the tutorial’s Nest replicas, and saves no label', async ({
  page,
}, testInfo) => {
  const port = await freePorts(10);
  const [build = '', shared = '', starts = '', connect = '', calls = ''] = tutorialBlocks(port);
  const project = newProject();
  expect(shell(build.replace(/^npm install.*/m, ''), project)).toContain('passed');
  const replicas = starts.match(/.+/g)!.map((line) => {
    const script = line.split(' ').at(-1)!;
    return start([script], variablesIn(`${shared} ${line}`), join(project, 'key-value-nest'));
  });
  await Promise.all(replicas.map((replica) => replica.printed('listening at')));

  const url = `http://127.0.0.1:${port + 9}`;
  const quorate = join(project, 'node_modules/quorate/built/cli/bin/quorate.js');
  const server = start([quorate, ...connect.trim().split(' ').slice(2), `--port=${port + 9}`], {});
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
  expect(missing).toEqual([]);
});
