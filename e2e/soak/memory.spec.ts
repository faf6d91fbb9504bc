import { expect, ownClusterTest as test } from '../support/test.js';
import { Writer } from '../support/writer.js';

const minutes = Number(process.env.MINUTES ?? 10);
const ids = ['n1', 'n2', 'n3'];

test('the memory of the dashboard does not grow while it shows a busy cluster', async ({
  cluster,
  dashboard,
}) => {
  test.setTimeout((minutes + 2) * 60_000);
  const { page } = dashboard;
  await dashboard.expectHealthy();
  await dashboard.goTo('cluster');
  const session = await page.context().newCDPSession(page);
  const heapMiB = async () => {
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize } = await session.send('Runtime.getHeapUsage');
    return usedSize / 2 ** 20;
  };
  // Traced writes fill the page's buffers within the first half. The messages of other writes would need longer.
  const writer = new Writer(cluster, ids, { concurrency: 16, keys: 1_000, traced: true });
  /** The average of each minute. */
  const heap: number[] = [];
  for (let minute = 1; minute <= minutes; minute++) {
    // The page removes old data about twice a minute, so a single measurement would depend on how long ago that was.
    const samples: number[] = [];
    const end = performance.now() + 60_000;
    while (performance.now() < end) {
      // A fixed wait is right here: the test measures memory over time.
      await page.waitForTimeout(5_000);
      samples.push(await heapMiB());
    }
    heap.push(samples.reduce((sum, each) => sum + each, 0) / samples.length);
    const [average, least, most] = [heap.at(-1) ?? 0, Math.min(...samples), Math.max(...samples)];
    const range = `${least.toFixed(1)} to ${most.toFixed(1)}`;
    console.info(`minute ${minute}: ${average.toFixed(1)} MiB on average, ${range}`);
  }
  await writer.stop();
  const half = Math.floor(heap.length / 2);
  const before = Math.max(...heap.slice(0, half));
  expect(Math.max(...heap.slice(half))).toBeLessThanOrEqual(before * 1.1);
});
