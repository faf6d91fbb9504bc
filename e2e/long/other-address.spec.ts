import { freePorts, Program } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { supervisor } from '../support/own-programs.js';
import { ReverseProxy } from '../support/reverse-proxy.js';
import { expect, test } from '../support/test.js';

test('the dashboard works in a folder of a reverse proxy, although the browser cannot reach the nodes there', async ({
  cluster,
  page,
}) => {
  const proxy = await ReverseProxy.start(cluster.port);
  const own = new URL(proxy.url).origin;
  const elsewhere: string[] = [];
  const note = (address: string) => {
    if (new URL(address).host !== new URL(own).host) elsewhere.push(address);
  };
  page.on('request', (request) => note(request.url()));
  page.on('websocket', (socket) => note(socket.url()));
  const dashboard = new Dashboard(page, proxy.url);
  await dashboard.open();
  await dashboard.expectHealthy();
  const follower = await dashboard.follower();
  await cluster.set('n1', 'greeting', 'hello');
  await dashboard.goTo('data');
  await expect(dashboard.main.getByRole('tree').getByText('greeting')).toBeVisible();
  await dashboard.openNode(follower);
  const panel = dashboard.panel(follower);
  await panel.getByRole('button', { name: `Kill ${follower}` }).click();
  await expect(panel).toHaveAttribute('data-liveness', 'dead');
  expect(elsewhere).toEqual([]);
  await page.close();
  await proxy.stop();
});

test('a dashboard can show a cluster that runs elsewhere, given the address of one node', async ({
  cluster,
  page,
}) => {
  await cluster.set('n1', 'greeting', 'hello');
  const port = await freePorts(1);
  const args = [supervisor, '--connect', await cluster.urlOf('n2'), '--port', String(port)];
  await using program = Program.node(args);
  await program.until('it prints its address', () => program.stdout);
  const dashboard = new Dashboard(page, `http://localhost:${port}`);
  await dashboard.open();
  await dashboard.expectHealthy((await cluster.leader()) ?? '');
  await dashboard.goTo('data');
  await expect(dashboard.main.getByRole('tree').getByText('greeting')).toBeVisible();

  const [leader, next] = [await dashboard.leader(), await dashboard.follower()];
  await dashboard.goTo('nodes');
  await page.getByRole('button', { name: `Transfer leadership to ${next}` }).click();
  const dialog = page.getByRole('dialog', { name: `Transfer leadership to ${next}` });
  await expect(dialog.getByRole('row', { name: 'Leader' })).toContainText(leader);
  await expect(dialog.getByRole('row', { name: 'Leader' })).toContainText(next);
  await dialog.getByRole('button', { name: `Confirm transfer to ${next}` }).click();
  await dashboard.expectHealthy(next);

  await page.goto(`http://localhost:${port}/#/cluster`);
  await cluster.act('n3', 'kill');
  await dashboard.expectHealth('at-risk');
  expect(await program.end('SIGTERM')).toEqual({ code: 0, signal: null });
});
