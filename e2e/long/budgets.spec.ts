import type { Page, WebSocketRoute } from '@playwright/test';
import { lowest } from '../support/lowest.js';
import { slownessOf, watchMainThread } from '../support/main-thread.js';
import { expect, test } from '../support/test.js';
import { Writer } from '../support/writer.js';

const ids = ['n1', 'n2', 'n3'];

/** Limits for the page's main thread on a machine whose `slownessOf` is 1. */
const [longestTaskLimitMs, busyShareLimit] = [50, 0.5];
const measuredMs = 5_000;

test('the dashboard shows a new leader within 250 ms after its election', async ({
  cluster,
  dashboard,
}) => {
  const delayMs = await lowest(250, async () => {
    await dashboard.expectHealthy();
    const first = await dashboard.leader();
    const nextLeader = nextLeaderShownAt(dashboard.page, first);
    await cluster.act(first, 'kill');
    const shownAt = await nextLeader;
    const winner = await dashboard.leaderAfter(first);
    const won = (await cluster.events(winner)).findLast(({ type }) => type === 'election-won');
    await cluster.act(first, 'start');
    return shownAt - (won?.time ?? 0);
  });
  measured(`new leader shown after ${delayMs} ms`);
  expect(delayMs).toBeLessThanOrEqual(250);
});

test('the dashboard reconnects within a second after a network failure, and misses no event', async ({
  page,
  cluster,
  dashboard,
}) => {
  const open = new Set<WebSocketRoute>();
  await page.routeWebSocket(/socket\.io/, (socket) => {
    socket.connectToServer();
    open.add(socket);
  });
  await dashboard.open();
  const leader = dashboard.banner.locator('[data-field="leader"]');
  const reconnectMs = await lowest(1_000, async () => {
    await dashboard.expectHealthy();
    // `setOffline` does not close open sockets.
    await page.context().setOffline(true);
    for (const socket of open) await socket.close();
    open.clear();
    await dashboard.expectHealth('disconnected');
    const after = await cluster.transfer();
    await page.context().setOffline(false);
    const onlineAt = Date.now();
    await expect.poll(() => leader.textContent(), { intervals: [20] }).toBe(after);
    const updatedMs = Date.now() - onlineAt;
    // Subtract the time that this machine needs at present for opening such sockets.
    const openStart = Date.now();
    for (const id of ids) await cluster.events(id);
    const openMs = Date.now() - openStart;
    await dashboard.expectHealthy(after);
    await dashboard.goTo('cluster');
    const events = page.getByRole('list', { name: 'Events', exact: true });
    await expect(events.getByText(/leads|transferred/).first()).toContainText(after);
    await expect(page.locator('[data-event="gap"]')).toHaveCount(0);
    return updatedMs - openMs;
  });
  measured(`up to date after ${reconnectMs} ms, without the time for opening sockets`);
  expect(reconnectMs).toBeLessThanOrEqual(1_000);
});

test('while the cluster is under load, the Cluster page has no long task and is idle half of the time', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const slowness = await slownessOf(page);
  await dashboard.goTo('cluster');
  const writer = new Writer(cluster, ids, { concurrency: 64 });
  await expect.poll(() => writer.acknowledged).toBeGreaterThan(200);
  const usedShare = await lowest(1, async () => {
    const { longestTaskMs, busyMs } = await watchMainThread(page, () => draw(page, measuredMs));
    const busyShare = busyMs / measuredMs;
    measured(
      `busy ${(busyShare * 100).toFixed(1)} % of the time, longest task ${longestTaskMs.toFixed(0)} ms, ` +
        `on a machine ${slowness.toFixed(1)} times as slow as the reference machine`,
    );
    return Math.max(longestTaskMs / longestTaskLimitMs, busyShare / busyShareLimit) / slowness;
  });
  await writer.stop();
  expect(usedShare, 'used share of the limits').toBeLessThanOrEqual(1);
});

/**
 * Resolves when the page shows another leader than `before`, with the time of the wall clock. That is comparable with
 * the times of the nodes, because nodes and browser run on one machine.
 */
function nextLeaderShownAt(page: Page, before: string): Promise<number> {
  return page.evaluate(
    (before) =>
      new Promise<number>((resolve) => {
        const field = () => document.querySelector('header [data-field="leader"]')?.textContent;
        const check = () => {
          const now = field()?.trim();
          if (now !== undefined && now !== before && now !== 'none' && now !== '') {
            resolve(Date.now());
          } else requestAnimationFrame(check);
        };
        check();
      }),
    before,
  );
}

/** Lets the page draw frames for this time. */
function draw(page: Page, forMs: number): Promise<void> {
  return page.evaluate(
    (forMs) =>
      new Promise<void>((resolve) => {
        const startedAt = performance.now();
        requestAnimationFrame(function frame(now) {
          if (now - startedAt < forMs) requestAnimationFrame(frame);
          else resolve();
        });
      }),
    forMs,
  );
}

/** Adds a measured value to the test report. */
function measured(description: string): void {
  test.info().annotations.push({ type: 'measured', description });
}
