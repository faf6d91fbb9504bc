import { freePorts } from '../../tools/test-kit/index.mjs';
import { expect, test } from '../support/test.js';

test('the Nodes page explains why no node answers at an address', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  await dashboard.expectHealthy();
  await dashboard.goTo('nodes?add=node');
  const look = async (address: string) => {
    await main.getByRole('textbox', { name: 'Peer address' }).fill(address);
    await main.getByRole('button', { name: 'Check', exact: true }).click();
  };
  await look('somewhere');
  await expect(main.getByText('Enter host:port, for example 10.0.0.4:9000.')).toBeVisible();

  await look(`127.0.0.1:${await freePorts(1)}`);
  await expect(main.getByText('Is the node started?')).toBeVisible();

  await look(`127.0.0.1:${(await cluster.node('n1')).httpPort}`);
  await expect(main.getByText('Did you enter its HTTP port')).toBeVisible();
});

test('the dialog for a leadership transfer shows its effect, and then transfers leadership', async ({
  dashboard,
}) => {
  const { main, page } = dashboard;
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const next = await dashboard.follower();
  await dashboard.act(next, 'Hand leadership over to');
  const dialog = page.getByRole('dialog', { name: `Hand leadership over to ${next}` });
  await expect(dialog.getByRole('row', { name: 'Leader' })).toContainText(leader);
  await expect(dialog.getByRole('row', { name: 'Leader' })).toContainText(next);
  await dialog.getByRole('button', { name: `Hand over to ${next}` }).click();
  await dashboard.expectHealthy(next);
  const requests = main.getByRole('region', { name: 'Your changes' });
  await expect(requests).toContainText('done');
});
