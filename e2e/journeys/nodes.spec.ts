import { fileURLToPath } from 'node:url';
import { freePorts } from '@quorate/test-kit';
import { ownPrograms } from '../support/own-programs.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { expect, ownClusterTest, test } from '../support/test.js';

const { newFolder, start } = ownPrograms();

test('a node that is cut off shows when the leader last heard it, and both terms', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const [leader, cutOff] = [await dashboard.leader(), await dashboard.follower()];
  const others = ['n1', 'n2', 'n3'].filter((id) => id !== cutOff);
  await dashboard.goTo('nodes');
  for (const other of others) {
    await cluster.fault(cutOff, other, { type: 'cut' });
    await cluster.fault(other, cutOff, { type: 'cut' });
  }
  const row = dashboard.main.locator(`tr[data-node="${cutOff}"]`);
  await expect(row).toContainText(/\d s ago/);

  const { term } = (await cluster.status(cutOff))!;
  const next = others.find((id) => id !== leader);
  await cluster.request(leader, 'POST', '/leadership/transfer', { to: next });
  await expect(row).toContainText(`${term} (leader: ${term + 1})`);
});

test('a node is joined by its address, and a wrong address gets its cause and the next step', async ({
  cluster,
  dashboard,
}) => {
  const { main, page } = dashboard;
  await dashboard.expectHealthy();
  await dashboard.goTo('nodes?add=node');
  const add = (address: string) => new ClusterPage(page).joinAt(address);
  const result = page.getByRole('dialog').getByRole('status');
  await add('somewhere');
  await expect(result).toContainText('host:port');
  await add(`127.0.0.1:${(await cluster.node('n1')).httpPort}`);
  await expect(result).toContainText(/Cannot reach a Raft peer.*not its HTTP port/);

  await cluster.startNode();
  await add(`127.0.0.1:${(await cluster.node('n4')).raftPort}`);
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(main.locator('tr[data-node="n4"]')).toHaveAttribute('data-membership', 'voter');
});

test('"Transfer leadership" needs no confirmation on a local cluster', async ({ dashboard }) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const next = await dashboard.follower();
  await dashboard.goTo('nodes');
  await page.getByRole('button', { name: `Transfer leadership to ${next}` }).click();
  await dashboard.expectHealthy(next);
});

test('a node joined on Nodes receives all keys, and can be demoted and promoted', async ({
  cluster,
  dashboard,
}) => {
  const { main } = dashboard;
  await dashboard.expectHealthy();
  expect((await cluster.set('n1', 'before', 'n4 was here')).status).toBe(200);
  await dashboard.goTo('nodes');
  await main.getByRole('button', { name: 'Join a node' }).click();
  await expect(dashboard.page.getByRole('button', { name: 'Join', exact: true })).toBeFocused();
  await dashboard.page.keyboard.press('Enter');
  const row = main.locator('tr[data-node="n4"]');
  await expect(row).toHaveAttribute('data-membership', 'voter');
  await expect(row.locator('[data-label="Memory"]')).toContainText('MiB');
  expect(await cluster.get('n4', 'before')).toBe('n4 was here');

  await dashboard.actAndConfirm('n4', 'Demote');
  await expect(row).toHaveAttribute('data-membership', 'learner');
  await dashboard.actAndConfirm('n4', 'Promote');
  await expect(row).toHaveAttribute('data-membership', 'voter');
});

test('a removal that would lose the quorum is explained instead of offered', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const [leader, failed] = [await dashboard.leader(), await dashboard.follower()];
  await cluster.act(failed, 'kill');
  await dashboard.openNode(leader);
  await page.getByRole('button', { name: `More actions on ${leader}` }).click();
  await expect(page.getByRole('button', { name: `Remove ${leader}` })).toBeDisabled();
  await expect(page.getByText(`a quorum needs 2. First repair or remove ${failed}.`)).toBeVisible();
});

test('a node that was removed while down reads Removed, also after a reload', async ({
  cluster,
  dashboard,
}) => {
  const first = new ClusterPage(dashboard.page);
  await dashboard.expectHealthy();
  await first.addNode('n4');
  await cluster.untilSeenAsMember('n4');
  await cluster.act('n4', 'kill');
  await dashboard.actAndConfirm('n4', 'Remove');
  await dashboard.goTo('cluster');
  await expect(first.node('n4')).toHaveAccessibleName(/Removed/);
  await expect(first.logs.getByText('n4', { exact: true })).toHaveCount(0);
  await dashboard.page.reload();
  await expect(first.node('n4')).toHaveAccessibleName(/Removed/);
});

ownClusterTest(
  'a deleted node leaves the ring and its name is not reused, although a removed node still lists it',
  async ({ dashboard }) => {
    const { page } = dashboard;
    const first = new ClusterPage(page);
    await dashboard.expectHealthy();
    await first.addNode('n4');
    await dashboard.actAndConfirm('n4', 'Remove');
    await dashboard.goTo('cluster');
    await expect(first.node('n4')).toHaveAccessibleName(/Removed/);
    await dashboard.act('n3', 'Remove');
    await page.getByRole('checkbox', { name: 'Also stop n3 and delete its data' }).check();
    await page.getByRole('button', { name: 'Confirm remove n3' }).click();
    await expect(dashboard.main).toContainText('There is no node n3.');
    await dashboard.goTo('cluster');
    await first.addNode('n5');
    await expect(first.node('n3')).toHaveCount(0);
  },
);

test('Remove can also stop a local node and delete its data', async ({ cluster, dashboard }) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  await new ClusterPage(page).addNode('n4');
  await dashboard.act('n4', 'Remove');
  await page.getByRole('checkbox', { name: 'Also stop n4 and delete its data' }).check();
  await page.getByRole('button', { name: 'Confirm remove n4' }).click();
  await expect(dashboard.main).toContainText('There is no node n4.');
  expect((await cluster.processes()).map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
  await dashboard.expectHealthy();
});

test('a node that was started with only the four variables reports to the page after Join', async ({
  cluster,
  dashboard,
}) => {
  const { banner, page } = dashboard;
  const port = await freePorts(2);
  const extra = start([fileURLToPath(new URL('../../apps/node/dist/main.js', import.meta.url))], {
    RAFT_NODE_ID: 'extra',
    HTTP_SERVER_PORT: String(port),
    RAFT_SERVER_PORT: String(port + 1),
    RAFT_VOLUME_DIR: newFolder(),
  });
  await extra.until('it responds', () =>
    fetch(`http://127.0.0.1:${port}/status`).catch(() => null),
  );
  await dashboard.expectHealthy();
  try {
    await new ClusterPage(page).joinAt(`127.0.0.1:${port + 1}`);
    await expect(banner.getByTitle('4 of 4 nodes connected')).toBeVisible();
  } finally {
    await cluster.until('the node is removed', () =>
      cluster.request('n1', 'DELETE', '/members/extra'),
    );
    await extra.stop();
  }
});
