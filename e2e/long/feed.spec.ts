import type { Page } from '@playwright/test';
import { expect, ownClusterTest, test } from '../support/test.js';

const lines = (page: Page) => page.getByRole('list', { name: 'Events' }).getByRole('listitem');

test('a failover counts from the last majority of the old leader, although it steps down later', async ({
  cluster,
  dashboard,
  page,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const [one = '', other = ''] = ['n1', 'n2', 'n3'].filter((id) => id !== leader);
  // The followers can elect a leader only after the old one has stepped down.
  await cluster.fault(one, other, { type: 'cut' });
  const beforeCut = Date.now();
  for (const id of [one, other]) await cluster.fault(leader, id, { type: 'cut' });
  const afterCut = Date.now();
  await cluster.until(
    `${leader} to step down`,
    async () => (await cluster.status(leader))?.role !== 'leader',
  );
  await cluster.request(one, 'DELETE', '/faults');
  const next = await dashboard.leaderAfter(leader);
  const wonAt = (await cluster.events(next)).findLast(({ type }) => type === 'election-won')!.time;

  const line = lines(page).filter({ hasText: new RegExp(`${next} (elected|leads.*) after`) });
  const shownMs = 1_000 * Number(/after ([\d.]+) s/.exec(await line.first().innerText())?.[1]);
  expect(shownMs).toBeGreaterThan(wonAt - afterCut - 100);
  expect(shownMs).toBeLessThan(wonAt - beforeCut + 1_000);
});

test('the newest line has the time of its write, while a key with a TTL keeps the log growing', async ({
  cluster,
  dashboard,
  page,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const commitIndex = async () => (await cluster.status(leader))?.commitIndex ?? 0;
  await cluster.request(leader, 'PUT', '/kv/session?ttlMs=600000', {});
  await cluster.set(leader, 'alice', '1');
  const first = await commitIndex();
  await cluster.until('more entries', async () => (await commitIndex()) > first + 8);
  const writtenAfter = Date.now();
  await cluster.set(leader, 'alice', '2');

  const link = lines(page).first().getByRole('link').last();
  const shownTime = async () => Number(/t=([\d.]+)/.exec((await link.getAttribute('href'))!)?.[1]);
  await expect.poll(shownTime, { timeout: 15_000 }).toBeGreaterThan(writtenAfter - 100);
  await expect(lines(page).first()).toContainText('“alice”');
  await expect(lines(page).filter({ hasText: /entry|entries/ })).toHaveCount(0);
});

ownClusterTest(
  'the writes that nodes replay from their logs after a restart are no events',
  async ({ cluster, dashboard, page }) => {
    const ids = ['n1', 'n2', 'n3'];
    await dashboard.expectHealthy();
    await dashboard.set('before', '1');
    await expect(lines(page).first()).toContainText('“before”');
    for (const id of ids) await cluster.act(id, 'kill');
    await expect(lines(page).filter({ hasText: /n3.* killed/ })).toHaveCount(1);
    await Promise.all(ids.map((id) => cluster.act(id, 'start')));
    await dashboard.expectHealthy();
    await dashboard.set('after', '2');

    await expect(lines(page).first()).toContainText('Key “after” was written');
    const more = page.getByRole('button', { name: 'More writes' });
    if (await more.isVisible()) await more.click();
    await expect(lines(page).filter({ hasText: '“before”' })).toHaveCount(1);
  },
);
