import { expect, test } from '../support/test.js';

const ids = ['n1', 'n2', 'n3'];

test('the dashboard shows the state of each node while one after another is killed and restarted', async ({
  cluster,
  dashboard,
}) => {
  let loads = 0;
  dashboard.page.on('load', () => (loads += 1));
  await dashboard.expectHealthy();
  for (const id of ids) {
    await dashboard.act(id, 'Kill');
    await expect(dashboard.panel(id)).toHaveAttribute('data-liveness', 'dead');
    const leader = await dashboard.leaderAfter(id);
    await dashboard.expectHealth('at-risk');
    await cluster.until(`${leader} to lead`, async () => (await cluster.leader()) === leader);

    await dashboard.act(id, 'Start');
    await expect(dashboard.panel(id)).toHaveAttribute('data-liveness', 'live');
    await dashboard.expectHealthy();
  }
  expect(loads).toBe(0);
});

test('after all nodes are killed and started on the dashboard, the cluster has its data', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  await dashboard.set('kept', 'through it all');
  await dashboard.act('n1', 'Kill');
  await dashboard.expectHealth('at-risk');
  for (const id of ['n2', 'n3']) await dashboard.actAndConfirm(id, 'Kill');
  for (const id of ids) {
    await dashboard.openNode(id);
    await expect(dashboard.panel(id)).toHaveAttribute('data-liveness', 'dead');
  }
  await dashboard.expectHealth('quorum-lost');

  for (const id of ids) await dashboard.act(id, 'Start');
  await dashboard.expectHealthy();
  for (const id of ids) expect(await cluster.get(id, 'kept')).toBe('through it all');
});

test('a node that is restarted on the dashboard rejoins the cluster', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const pid = (await cluster.node(leader)).pid;
  await dashboard.act(leader, 'Restart');
  await expect.poll(async () => (await cluster.node(leader)).pid).not.toBe(pid);
  await dashboard.expectHealthy();
  await expect(dashboard.panel(leader)).toHaveAttribute('data-liveness', 'live');
});

test('the dashboard shows a paused follower, which catches up after it is resumed', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const follower = await dashboard.follower();

  await dashboard.act(follower, 'Pause');
  await expect(dashboard.panel(follower)).toHaveAttribute('data-liveness', 'paused');
  await dashboard.expectHealth('at-risk');
  expect((await cluster.set(leader, 'meanwhile', 'yes')).status).toBe(200);

  await dashboard.act(follower, 'Resume');
  await dashboard.expectHealthy(leader);
  await expect.poll(() => cluster.get(follower, 'meanwhile')).toBe('yes');
});
