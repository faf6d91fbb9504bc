import { Dashboard } from '../support/dashboard.js';
import { ReverseProxy } from '../support/reverse-proxy.js';
import { expect, test } from '../support/test.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const status of [302, 401, 403] as const) {
  test(`after a proxy's ${status}, the error and the status advise signing in, unlike after a stop`, async ({
    page,
    cluster,
  }) => {
    const advice = /reload the page to sign in/i;
    const proxy = await ReverseProxy.start(Number(new URL(cluster.url).port));
    const dashboard = new Dashboard(page, proxy.url);
    try {
      await dashboard.open();
      await dashboard.expectHealthy();
      await dashboard.set('colour', 'blue');
      proxy.expiredLogin = status;
      await dashboard.get('colour');
      await expect(dashboard.keyForm).toContainText(advice);
      proxy.closeSockets();
      await expect(page.getByTestId('verdict')).toContainText(advice);
      await expect(page.getByRole('region', { name: 'Warnings' })).toContainText(
        'last known state',
      );
    } finally {
      await proxy.stop();
    }
    await expect(page.getByTestId('verdict')).toContainText('If you stopped Quorate');
    await expect(page.getByTestId('verdict')).not.toContainText(advice);
  });
}

test("a proxy's redirect to index.html is no expired login", async ({ page, cluster }) => {
  const proxy = await ReverseProxy.start(cluster.port);
  proxy.redirectsIndex = true;
  proxy.refusedSockets = /./;
  try {
    await page.goto(proxy.url);
    const verdict = page.getByTestId('verdict');
    await expect(verdict).toContainText(/WebSocket|sign in/);
    expect(await verdict.textContent()).not.toContain('sign in');
  } finally {
    await proxy.stop();
  }
});
