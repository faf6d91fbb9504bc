import type { Page } from '@playwright/test';
import type { Cluster } from '../support/cluster.js';
import { Dashboard } from '../support/dashboard.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { pauseAt, replayElection } from '../support/pages/replay.js';
import { expect, ownClusterTest as test } from '../support/test.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const hour = 3_600_000;

/** Runs in the page. A sleep looks the same from there: the wall clock jumps, and `performance.now()` does not. */
function moveWallClock(ms: number): void {
  const now = Date.now.bind(Date);
  Date.now = () => now() + ms;
}

async function openWithClock(page: Page, cluster: Cluster, aheadMs: number): Promise<Dashboard> {
  await page.addInitScript(moveWallClock, aheadMs);
  await page.addInitScript((ms) => {
    Object.defineProperty(performance, 'timeOrigin', { value: performance.timeOrigin + ms });
  }, aheadMs);
  const dashboard = new Dashboard(page, cluster.url);
  await dashboard.open();
  await dashboard.expectHealthy();
  return dashboard;
}

/** The page time to which the latest such line of Events links. */
async function timeOf(page: Page, hasText: string): Promise<number> {
  const link = page.locator('[data-event]', { hasText }).first().getByRole('link');
  return Number(/t=([\d.]+)/.exec((await link.getAttribute('href')) ?? '')?.[1]);
}

/** Writes a key, kills the leader, and checks Events and the replay. */
async function expectTrueFailover(dashboard: Dashboard, cluster: Cluster): Promise<void> {
  const { page, main } = dashboard;
  const first = new ClusterPage(page);
  await first.expectReports('n1', 'n2', 'n3');
  await dashboard.set('colour', 'blue');
  await expect(main.locator('[data-event="store"]')).toContainText('colour');
  const [killed, before] = [await dashboard.leader(), await page.evaluate(() => Date.now())];
  await cluster.act(killed, 'kill');
  const winner = await dashboard.leaderAfter(killed);
  const killedAt = await timeOf(page, `${killed} was killed; ${winner} elected`);
  expect(Math.abs(killedAt - before)).toBeLessThan(hour / 2);

  await replayElection(page, winner);
  const leaders = first.ring.getByRole('button', { name: /^n\d, Leader/ });
  await pauseAt(page, 'Leader lost');
  await expect(leaders).toHaveCount(0);
  await pauseAt(page, 'First commit');
  await expect(leaders).toHaveAccessibleName(new RegExp(`^${winner}`));
}

for (const [side, aheadMs] of [
  ['ahead', hour],
  ['behind', -hour],
] as const) {
  test(`a browser whose clock is an hour ${side} shows a failover in its true order, also after a reload`, async ({
    page,
    cluster,
  }) => {
    const dashboard = await openWithClock(page, cluster, aheadMs);
    await expectTrueFailover(dashboard, cluster);
    await dashboard.open();
    await dashboard.expectHealth('at-risk');
    const newestFirst = /leads term.*was killed.*started/s;
    await expect(page.getByRole('list', { name: 'Events' })).toContainText(newestFirst);
    await expect(dashboard.main).not.toContainText('lost their connections');
  });
}

test('after a sleep, the page reconnects without reporting an outage, and shows a failover at its true time', async ({
  page,
  cluster,
}) => {
  const dashboard = await openWithClock(page, cluster, 0);
  const health = dashboard.banner.locator('[data-field="health"]');
  const shown = await health.evaluateHandle((mark) => {
    const all: unknown[] = [];
    new MutationObserver(() => all.push(mark.dataset.health)).observe(mark, { attributes: true });
    return all;
  });
  const reporting = new Set<string>();
  page.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => {
      if (payload.includes('["trace"')) reporting.add(socket.url());
    }),
  );
  await page.evaluate(moveWallClock, hour);
  await expect.poll(() => reporting.size).toBe(3);
  await dashboard.expectHealthy();
  expect((await shown.jsonValue()).join()).not.toMatch(/disconnected|quorum/);
  await expectTrueFailover(dashboard, cluster);
});
