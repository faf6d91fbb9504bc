import { gzipSync } from 'node:zlib';
import { Dashboard } from '../support/dashboard.js';
import { expect, test } from '../support/test.js';

// The limits catch an accidental dependency. Raise them when the product needs it.
for (const { name, path, limitKb } of [
  { name: 'dashboard', path: '/', limitKb: 250 },
  { name: 'playground', path: '/playground/', limitKb: 365 },
]) {
  test(`the ${name} loads at most ${limitKb} kB of compressed files at first`, async ({
    page,
    cluster,
  }) => {
    const urls = new Set<string>();
    page.on('request', (request) => urls.add(request.url()));
    const dashboard = new Dashboard(page, cluster.url + path);
    await dashboard.open();
    // On a busy machine, the network may be idle before the page has requested all files.
    await dashboard.expectHealthy();
    await expect(page.getByTestId('ring')).toBeVisible();
    await page.waitForLoadState('networkidle');
    let bytes = 0;
    for (const url of [...urls].filter((one) => /(\/|\.js|\.css|\.svg)$/.test(one))) {
      bytes += gzipSync(await (await page.request.get(url)).body()).length;
    }
    test.info().annotations.push({ type: 'measured', description: `${bytes} bytes` });
    expect(bytes / 1_000).toBeGreaterThan(limitKb / 2);
    expect(bytes / 1_000).toBeLessThanOrEqual(limitKb);
  });
}
