import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { freePorts, type Program, root } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { logIn, loginLinkOf, ownPrograms } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { pauseAt, replayElection, replayOn } from '../support/pages/replay.js';

const { newFolder, start } = ownPrograms();
const quorate = join(root, 'apps/cli/bin/quorate.js');
const ids = ['n1', 'n2', 'n3'];

/** Starts three nodes without a supervisor. Their HTTP ports begin at `port`, and their peer ports follow. */
async function startNodes(port: number, argsOf: (id: string) => string[] = () => []) {
  const nodes: Record<string, Program> = {};
  for (const [at, id] of ids.entries()) {
    nodes[id] = start([quorate, 'node', ...argsOf(id)], {
      RAFT_NODE_ID: id,
      HTTP_SERVER_PORT: String(port + at),
      RAFT_SERVER_PORT: String(port + 3 + at),
      RAFT_VOLUME_DIR: newFolder(),
      // A busy machine must not change the leader.
      RAFT_ELECTION_MS: '3000-6000',
      QUORATE_CHAOS: 'on',
    });
  }
  await Promise.all(Object.values(nodes).map((node) => node.printed('listening:')));
  return nodes;
}

async function connectTo(nodeUrl: string, page: Page, env: NodeJS.ProcessEnv = {}) {
  const port = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const server = start([quorate, 'dashboard', '--connect', nodeUrl, '--port', String(port)], env);
  await server.until('it serves the page', async () => (await fetch(url)).ok);
  if (env.QUORATE_TOKEN !== undefined) await logIn(page, await loginLinkOf(server));
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  return dashboard;
}

const restarted = (node: Program) =>
  node.until('it listens again', () => /stopped.*listening:/s.test(node.output));

test('nodes that were started by hand are bootstrapped, joined, restarted and killed by clicks alone', async ({
  page,
}) => {
  const port = await freePorts(6);
  const nodes = await startNodes(port);
  const dashboard = await connectTo(`http://127.0.0.1:${port}`, page);
  const cluster = new ClusterPage(page);

  await cluster.button('Bootstrap n1').first().click();
  await dashboard.expectLeader('n1');
  for (const [at, id] of ['n2', 'n3'].entries()) {
    await cluster.button('Join a node').first().click();
    await page.getByRole('textbox', { name: 'Peer address' }).fill(`127.0.0.1:${port + 4 + at}`);
    await cluster.button('Join').click();
    await expect(cluster.node(id)).toHaveAccessibleName(/Follower/);
  }
  await cluster.expectReports(...ids);
  await dashboard.expectHealthy('n1');
  await dashboard.set('greeting', 'hello');

  await cluster.node('n2').click();
  await cluster.button('Restart n2').click();
  await cluster.button('Confirm restart n2').click();
  await restarted(nodes.n2!);
  await expect(dashboard.main).toContainText('n2 started');
  await expect(cluster.button('Restart n2')).toBeEnabled();
  await dashboard.expectHealthy('n1');

  await cluster.node('n1').click();
  await cluster.button('Kill n1').click();
  await expect(page.getByRole('dialog')).toContainText('This page cannot start n1 again');
  await cluster.button('Confirm kill n1').click();
  expect((await nodes.n1!.exit).signal).toBe('SIGKILL');
  const winner = await dashboard.leaderAfter('n1');
  await expect(dashboard.main).toContainText('n2 and n3 lost their connections to n1');

  await replayElection(page, winner);
  // Each step changes the status, so that no check passes on the previous step's view.
  for (const [step, health] of [
    ['Leader lost', 'No leader'],
    ['Majority', 'At risk'],
    ['PreVote', 'No leader'],
    ['First commit', 'At risk'],
    ['RequestVote', 'No leader'],
    ['Majority', 'At risk'],
  ] as const) {
    await pauseAt(page, step);
    await expect(dashboard.banner).toContainText(health);
    await expect(cluster.node('n1')).toHaveAccessibleName(/^n1, Unreachable/);
  }
  await expect(replayOn(page)).toContainText(`votes are a majority, so ${winner}`);
  await expect(replayOn(page)).not.toContainText('does not know');
  await cluster.button('Continue').click();
  await expect(replayOn(page)).toHaveCount(0);
  await expect(await dashboard.get('greeting')).toContainText('hello');

  await dashboard.openNode(winner);
  await expect(page.getByRole('region', { name: 'Latest events' })).toContainText('election won');
});

test('with TLS and tokens, a reader can neither kill nor restart a node, and an operator can', async ({
  page,
}) => {
  const port = await freePorts(6);
  const dir = join(newFolder(), 'cluster');
  const members = ids.map((id, at) => `${id}=127.0.0.1:${port + 3 + at}`).join();
  const init = start([quorate, 'init', '--members', members, '--dir', dir], {});
  expect((await init.exit).code, init.output).toBe(0);
  const tokenOf = (role: string) => readFileSync(join(dir, `${role}.token`), 'utf8').trim();
  const nodes = await startNodes(port, (id) => ['--config', join(dir, id, 'node.env')]);
  const dashboard = await connectTo(`https://127.0.0.1:${port}`, page, {
    NODE_EXTRA_CA_CERTS: join(dir, 'ca.pem'),
    QUORATE_TOKEN: tokenOf('reader'),
  });
  const button = (name: string) => page.getByRole('button', { name });

  await dashboard.expectHealthy();
  await dashboard.goTo('nodes');
  for (const action of ['kill', 'restart']) {
    await expect(button(`${action} n2`)).toBeDisabled();
    await expect(button(`${action} n2`)).toHaveAttribute('title', /the role operator/);
    const response = await page.request.post(
      new URL(`nodes/n2/process/${action}`, page.url()).href,
      {
        headers: {
          origin: new URL(page.url()).origin,
          authorization: `Bearer ${tokenOf('reader')}`,
        },
      },
    );
    expect(await response.json()).toMatchObject({ code: 'needs-operator' });
  }

  await button('Role: reader').click();
  await button('Use another token').click();
  await page.getByLabel('Token', { exact: true }).fill(tokenOf('operator'));
  await button('Use this token').click();
  await expect(button('Kill n2')).toBeEnabled();
  const key = join(dir, 'n2', 'n2.key');
  renameSync(key, `${key}.away`);
  await expect(dashboard.banner).toContainText('At risk');
  await expect(page.getByRole('region', { name: 'Warnings' })).toContainText('RAFT_TLS_KEY_FILE');
  await dashboard.actAndConfirm('n2', 'Restart');
  await expect(
    page.getByText(/n2 could not start again: QUORATE_TLS_KEY_FILE/).first(),
  ).toBeVisible();
  renameSync(`${key}.away`, key);
  await dashboard.expectHealthy();
  await dashboard.actAndConfirm('n2', 'Restart');
  await restarted(nodes.n2!);
  await expect(button('Kill n2')).toBeEnabled();
  await dashboard.actAndConfirm('n2', 'Kill');
  expect((await nodes.n2!.exit).signal).toBe('SIGKILL');
});
