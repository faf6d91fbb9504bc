import { lowest } from '../support/lowest.js';
import { slownessOf, watchMainThread } from '../support/main-thread.js';
import { expect, ownClusterTest as test } from '../support/test.js';

test('100,000 values of 256 bytes are searched within ten seconds, while the page responds', async ({
  cluster,
  dashboard,
}) => {
  const { main, page } = dashboard;
  for (let batch = 0; batch < 100; batch++) {
    const operations = Array.from({ length: 1_000 }, (_, at) => ({
      type: 'set',
      key: `users/${batch}/${at}`,
      value: (at === 999 ? 'Needle' : '').padStart(256, 'hay '),
    }));
    await cluster.request('n1', 'POST', '/batch', { operations });
  }
  let longestTaskMs = Infinity;
  const tookMs = await lowest(10_000, async () => {
    await dashboard.goTo('nodes');
    await dashboard.goTo('data?q=needle');
    await expect(main).toContainText('No key has');
    let ms = 0;
    const thread = await watchMainThread(page, async () => {
      const startedAt = performance.now();
      await main.getByRole('button', { name: 'Search values too' }).click();
      await expect(main).toContainText('100 keys found in names and text values');
      ms = Math.round(performance.now() - startedAt);
    });
    longestTaskMs = Math.min(longestTaskMs, thread.longestTaskMs);
    return ms;
  });
  const description = `searched in ${tookMs} ms, longest task ${longestTaskMs} ms`;
  test.info().annotations.push({ type: 'measured', description });
  expect(tookMs).toBeLessThanOrEqual(10_000);
  expect(longestTaskMs).toBeLessThanOrEqual(100 * (await slownessOf(page)));
});
