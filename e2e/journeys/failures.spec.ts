import { expect, test } from '../support/test.js';
import { Writer } from '../support/writer.js';

const ids = ['n1', 'n2', 'n3'];

test('after the leader is killed, another is elected, no acknowledged write is lost, and the old leader catches up', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const first = await dashboard.leader();
  const writer = new Writer(cluster, ids, { pauseMs: 20 });
  await expect.poll(() => writer.acknowledged.size).toBeGreaterThan(20);

  await dashboard.actAndConfirm(first, 'Kill');
  await expect(dashboard.panel(first)).toHaveAttribute('data-liveness', 'dead');
  await expect(dashboard.fact(first, 'process')).toHaveAttribute('data-value', 'exited');
  const second = await dashboard.leaderAfter(first);
  await dashboard.expectHealth('at-risk');
  await expect(dashboard.panel(first).locator('[data-field="age"]')).toBeVisible();

  const before = writer.acknowledged.size;
  await expect.poll(() => writer.acknowledged.size).toBeGreaterThan(before + 20);
  await writer.stop();
  const stored = await cluster.list(second, 'load-');
  for (const [key, value] of writer.acknowledged) expect(stored.get(key), key).toBe(value);

  await dashboard.act(first, 'Start');
  await dashboard.expectHealthy();
  await dashboard.openNode(second);
  const applied = await dashboard.fact(second, 'appliedIndex').getAttribute('data-value');
  await dashboard.openNode(first);
  await expect
    .poll(async () =>
      Number(await dashboard.fact(first, 'appliedIndex').getAttribute('data-value')),
    )
    .toBeGreaterThanOrEqual(Number(applied));
});
