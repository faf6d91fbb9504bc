import { createServer } from 'node:http';
import type { Page } from '@playwright/test';
import { freePorts, listenOnFreePort, Program } from '@quorate/test-kit';
import { hostName } from '../support/cluster.js';
import { Dashboard } from '../support/dashboard.js';
import { supervisor } from '../support/own-programs.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { expect, ownClusterTest } from '../support/test.js';

/** Opens the first address in a browser that reaches only these `host:port` addresses, as through a tunnel. */
type OpenOnly = (...addresses: [string, ...string[]]) => Promise<Dashboard>;

const test = ownClusterTest.extend<{ openOnly: OpenOnly }>({
  openOnly: async ({ playwright, launchOptions }, use) => {
    const browsers: { close(): Promise<void> }[] = [];
    await use(async (...addresses) => {
      const rules = [...addresses.map((address) => `MAP ${address} 127.0.0.1`), 'MAP * ~NOTFOUND'];
      const args = [
        ...(launchOptions.args ?? []),
        '--no-proxy-server',
        `--host-resolver-rules=${rules.join()}`,
      ];
      const browser = await playwright.chromium.launch({ ...launchOptions, args });
      browsers.push(browser);
      const page = await browser.newPage({ reducedMotion: 'reduce' });
      const dashboard = new Dashboard(page, `http://${addresses[0]}`);
      await dashboard.open();
      return dashboard;
    });
    for (const browser of browsers) await browser.close();
  },
});

/** Navigates as the page would. A script that did so could end before Playwright has its result. */
async function followLink(page: Page, url: string): Promise<void> {
  await page.evaluate((href) => {
    document.body.append(Object.assign(document.createElement('a'), { href, text: 'Follow me' }));
  }, url);
  await page.getByRole('link', { name: 'Follow me' }).press('Enter');
}

for (const [where, host] of [
  ['through a single forwarded port', 'localhost'],
  ['under a host name over plain HTTP', hostName],
] as const) {
  test(`${where}, a user joins a node, writes, kills the leader and restarts it`, async ({
    cluster,
    openOnly,
  }) => {
    const dashboard = await openOnly(`${host}:${cluster.port}`);
    const { page } = dashboard;
    await dashboard.expectHealthy();
    await new ClusterPage(page).addNode('n4');
    await dashboard.set('colour', 'blue');
    expect(await cluster.get('n4', 'colour')).toBe('blue');
    await page.getByRole('button', { name: 'Copy as curl' }).click();
    await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
    const value = dashboard.keyForm.getByRole('textbox', { name: 'Value' });
    await value.press('ControlOrMeta+V');
    await expect(value).toHaveValue(/curl .*colour/);

    const leader = await dashboard.leader();
    await dashboard.act(leader, 'Kill');
    await dashboard.leaderAfter(leader);
    await dashboard.act(leader, 'Start');
    await dashboard.expectHealthy();
    await dashboard.goTo(`data?node=${leader}`);
    await expect(page.getByRole('treeitem')).toHaveText('colour blue');

    await dashboard.goTo('cluster');
    await page.reload();
    await dashboard.expectHealthy();
    const feed = page.getByRole('list', { name: 'Events', exact: true });
    await expect(feed).toContainText(`${leader} was killed`);

    await dashboard.goTo('metrics');
    const opened = page.context().waitForEvent('page');
    await page.getByRole('link', { name: 'Metrics of n1 in Prometheus format' }).click();
    await expect((await opened).locator('body')).toContainText('# TYPE');

    await followLink(page, 'nodes/n1/docs');
    await expect(page.getByText('Join a node to the cluster').first()).toBeVisible();
  });
}

test('with --connect under a host name, the dashboard reads and writes, but another site cannot reach /set', async ({
  cluster,
  openOnly,
}) => {
  const port = await freePorts(1);
  const args = [supervisor, `--connect=${await cluster.urlOf('n1')}`, `--port=${port}`];
  await using program = Program.node(args, {
    env: { ...process.env, QUORATE_ALLOWED_HOSTS: hostName },
  });
  await program.until('it prints its address', () => program.stdout);
  const server = createServer((_request, response) => response.end('Another site')).unref();
  const otherSite = `other.example.test:${await listenOnFreePort(server)}`;

  const dashboard = await openOnly(`${hostName}:${port}`, otherSite);
  await dashboard.expectHealthy();
  await dashboard.set('colour', 'blue');
  await expect(await dashboard.get('colour')).toHaveText('blue');

  const { page } = dashboard;
  await page.goto(`http://${otherSite}`);
  server.close();
  const set = `http://${hostName}:${port}/nodes/n1/set?key=colour&value=red`;
  await page.evaluate(async (url) => {
    const headers = { 'quorate-page': 'on' };
    await Promise.allSettled([
      fetch(url, { headers }),
      fetch(url, { headers, mode: 'no-cors' }),
      Object.assign(new Image(), { src: url }).decode(),
    ]);
  }, set);
  await followLink(page, set);
  await expect(page.locator('body')).toContainText('may not change anything');
  expect(await cluster.get('n1', 'colour')).toBe('blue');
});
