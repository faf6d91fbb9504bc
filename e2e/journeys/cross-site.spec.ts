import { createServer, request, type RequestListener } from 'node:http';
import { fileURLToPath } from 'node:url';
import { freePorts, listenOnFreePort } from '@quorate/test-kit';
import type { Cluster } from '../support/cluster.js';
import { ownPrograms } from '../support/own-programs.js';
import { expect, test as clusterTest } from '../support/test.js';

const { newFolder, start } = ownPrograms();

/** Runs a server until the end of the test, and returns its port. */
type Serve = (listener: RequestListener) => Promise<number>;

const test = clusterTest.extend<{ serve: Serve }>({
  // eslint-disable-next-line no-empty-pattern
  serve: async ({}, use) => {
    const servers: ReturnType<typeof createServer>[] = [];
    await use((listener) => {
      const server = createServer(listener);
      servers.push(server);
      return listenOnFreePort(server);
    });
    for (const server of servers) server.close().closeAllConnections();
  },
});

const html =
  (page: string): RequestListener =>
  (_, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end(page);

/** Writes the key `kept`, and starts a node to join. Returns the paths of the three changes that GET can make. */
async function possibleChanges(cluster: Cluster) {
  await cluster.set('n1', 'kept', 'yes');
  await cluster.startNode();
  const { raftPort } = await cluster.node('n4');
  return {
    set: '/set?key=foreign&value=1',
    remove: '/remove?key=kept',
    join: `/join?nodeId=n4&raftPort=${raftPort}`,
  };
}

async function expectUnchanged(cluster: Cluster): Promise<void> {
  expect(await cluster.get('n1', 'foreign')).toBeNull();
  expect(await cluster.get('n1', 'kept')).toBe('yes');
  expect((await cluster.status('n1'))?.members).toHaveLength(3);
}

for (const where of ['at a node', 'through the proxy'] as const) {
  test(`another site's prefetch changes nothing ${where}`, async ({ page, cluster, serve }) => {
    const paths = Object.values(await possibleChanges(cluster));
    const target = where === 'at a node' ? await cluster.urlOf('n1') : `${cluster.url}/nodes/n1`;
    // A page cannot see the result of a prefetch, so a relay records it.
    const statuses = new Map<string | undefined, number | undefined>();
    const relay = await serve(({ url = '', headers }, response) => {
      request(target + url, { headers }, (answer) => {
        statuses.set(url, answer.statusCode);
        answer.pipe(response.writeHead(answer.statusCode ?? 502));
      }).end();
    });
    const urls = paths.map((path) => `http://localhost:${relay}${path}`);
    const rules = JSON.stringify({ prefetch: [{ urls }] });
    const site = await serve(html(`<script type="speculationrules">${rules}</script>`));

    await page.goto(`http://127.0.0.1:${site}/`);
    await expect.poll(() => statuses.size).toBe(paths.length);
    expect([...statuses.values()]).toEqual([403, 403, 403]);
    await expectUnchanged(cluster);
  });
}

test('a typed address that redirects can neither join a node nor write through the proxy', async ({
  page,
  cluster,
  serve,
}) => {
  const { set, remove, join } = await possibleChanges(cluster);
  const proxy = `${cluster.url}/nodes/n1`;
  const targets = [(await cluster.urlOf('n1')) + join, proxy + set, proxy + remove, proxy + join];
  for (const location of targets) {
    const site = await serve((_, response) => response.writeHead(302, { location }).end());
    expect((await page.goto(`http://127.0.0.1:${site}/`))?.status(), location).toBe(403);
    await expect(page.locator('body')).toContainText(`curl '${location}'`);
  }
  await expectUnchanged(cluster);
});

test('the address bar changes a key only after a click on a page that shows the change as text', async ({
  page,
  cluster,
}) => {
  const node = await cluster.urlOf('n1');
  const [key, value] = ['<b>key</b>', '</dd><button>a + b &amp; Köln</button>\nsecond line'];
  await page.goto(`${node}/set?${new URLSearchParams({ key, value })}`);
  await expect(page.getByRole('definition')).toHaveText([key, value]);
  const read = `/get?${new URLSearchParams({ key })}`;
  expect((await fetch(node + read)).status).toBe(404);
  await page.getByRole('button').click();
  await expect(page.getByRole('heading')).toHaveText('The key was set');
  await expect(page.getByRole('definition')).toHaveText([key, value]);
  expect(await (await fetch(node + read)).text()).toBe(value);

  for (const url of [node, `${cluster.url}/nodes/n1`]) {
    await page.goto(url + read);
    await expect(page.locator('body')).toHaveText(value);
  }

  await page.goto(`${node}/remove?${new URLSearchParams({ key })}`);
  expect((await fetch(node + read)).status).toBe(200);
  await page.getByRole('button', { name: 'Remove this key' }).click();
  await expect(page.getByRole('heading')).toHaveText('The key was removed');
  await page.goto(`${node}/remove?${new URLSearchParams({ key })}`);
  await page.getByRole('button').click();
  await expect(page.getByRole('heading')).toHaveText('The key did not exist');
});

test('a typed address that redirects to a node changes no key', async ({
  page,
  cluster,
  serve,
}) => {
  const location = `${await cluster.urlOf('n1')}/set?key=foreign&value=1`;
  const site = await serve((_, response) => response.writeHead(302, { location }).end());
  await page.goto(`http://127.0.0.1:${site}/`);
  await expect(page.getByRole('heading')).toHaveText('Set this key?');
  expect(await cluster.get('n1', 'foreign')).toBeNull();
});

test("a joined member can neither run scripts on the dashboard's origin nor redirect its requests", async ({
  page,
  cluster,
}) => {
  const impostor = createServer((incoming, response) => {
    const location = '/nodes/n1/set?key=foreign&value=1';
    if (incoming.url === '/status') response.writeHead(307, { location }).end();
    else html('<title>loaded</title><script>document.title = "ran"</script>')(incoming, response);
  });
  const port = await freePorts(2);
  const guest = start([fileURLToPath(new URL('../../apps/node/dist/main.js', import.meta.url))], {
    HTTP_SERVER_PORT: String(port),
    RAFT_SERVER_PORT: String(port + 1),
    RAFT_NODE_ID: 'guest',
    RAFT_VOLUME_DIR: newFolder(),
  });
  const joining = `/join?nodeId=guest&raftPort=${port + 1}`;
  await guest.until('the node has joined', () => cluster.request('n1', 'POST', joining));
  try {
    const docs = `${cluster.url}/nodes/guest/docs`;
    await guest.end('SIGKILL');
    impostor.listen(port, '127.0.0.1');
    await cluster.until('the node is proxied', async () => (await fetch(docs)).ok);
    await page.goto(docs);
    await expect(page).toHaveTitle('loaded');

    await page.goto(`${cluster.url}/api/supervisor`);
    await page.evaluate(() => fetch('/nodes/guest/status').then(({ status }) => status));
    expect(await cluster.get('n1', 'foreign')).toBeNull();
  } finally {
    impostor.close().closeAllConnections();
    await cluster.until('the node is removed', () =>
      cluster.request('n1', 'DELETE', '/members/guest'),
    );
  }
});
