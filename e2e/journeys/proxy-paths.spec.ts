import { Dashboard } from '../support/dashboard.js';
import { ReverseProxy } from '../support/reverse-proxy.js';
import { expect, test } from '../support/test.js';

let proxy: ReverseProxy;

test.beforeEach(async ({ cluster }) => {
  proxy = await ReverseProxy.start(cluster.port);
});

test.afterEach(() => proxy.stop());

test('a key with a slash can be written behind a proxy that rejects %2F in a path', async ({
  page,
  cluster,
}) => {
  proxy.missingPaths = /^[^?]*%2F/;
  const dashboard = new Dashboard(page, proxy.url);
  await dashboard.open();
  await dashboard.expectHealthy();
  await dashboard.set('users/ann', 'Ann');
  expect(await cluster.get('n1', 'users/ann')).toBe('Ann');
});

test("without the final slash of a proxy's folder, the page links to the right address", async ({
  page,
}) => {
  proxy.missingPaths = /^(?!\/quorate)/;
  await page.goto(`${proxy.url.slice(0, -1)}#/nodes`);
  await expect(page.getByText('final slash')).toBeVisible();
  await page.getByRole('link', { name: `${proxy.url}#/nodes` }).click();
  await new Dashboard(page, proxy.url).expectHealthy();
});

test('the page asks for no slash if it works without one, or fails for another reason', async ({
  page,
}) => {
  await page.goto(proxy.url.slice(0, -1));
  await expect(page.getByText('final slash')).toBeHidden();
  proxy.missingPaths = /assets/;
  for (const url of [proxy.url, `${proxy.url}index.html`]) {
    await page.goto(url);
    await expect(page.getByText('final slash')).toBeHidden();
  }
});
