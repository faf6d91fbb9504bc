import { createServer } from 'node:http';
import { eventually, listenOnFreePort, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Login } from './api/login.js';
import { serve } from './api/server.js';
import { supervisorInfo } from './info.js';
import { RemoteCluster } from './remote-cluster.js';

/** A server that answers every request with this body. */
async function answering(body: (path?: string) => object, status = 200) {
  const server = createServer(
    ({ url }, response) => void response.writeHead(status).end(JSON.stringify(body(url))),
  );
  const port = await listenOnFreePort(server);
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  onTestFinished(close);
  return { url: `http://127.0.0.1:${port}`, close };
}

function clusterAt(url: string): RemoteCluster {
  const cluster = new RemoteCluster(new URL(url), null);
  onTestFinished(() => cluster.stop());
  return cluster;
}

it('finds all members through one node, and continues to follow them when that node has failed', async () => {
  const urls: Record<string, string> = {};
  const members = () =>
    Object.entries(urls).map(([id, url]) => ({ id, url, address: 'a:1', role: 'voter' }));
  const first = await answering(() => ({ id: 'n1', members: members() }));
  const second = await answering(() => ({ id: 'n2', members: members() }));
  Object.assign(urls, { n1: first.url, n2: second.url.replace('127.0.0.1', 'localhost') });
  const cluster = clusterAt(first.url);
  await cluster.start();
  expect(cluster.report().elsewhere).toEqual([
    { id: 'n1', url: first.url },
    { id: 'n2', url: second.url },
  ]);
  first.close();
  urls.n3 = 'http://n3.example:8000';
  await eventually(() => expect(cluster.targetOf('n3').url.host).toBe('n3.example:8000'));
});

it('follows the members after its first node was removed, and then a new cluster at that address', async () => {
  const member = (id: string, url: string) => ({ id, url, address: 'a:1', role: 'voter' });
  let status: object = { id: 'n1', members: [] };
  const first = await answering(() => status);
  const third = await answering(() => ({}));
  const second = await answering(() => ({ id: 'n2', members: [member('n3', third.url)] }));
  const cluster = clusterAt(first.url);
  await cluster.start();

  status = { id: 'n1', removed: true, members: [member('n2', second.url)] };
  await eventually(() => expect(cluster.targetOf('n3').url.origin).toBe(third.url));
  status = { id: 'new', members: [member('new', first.url)] };
  await eventually(() =>
    expect(cluster.report().elsewhere).toEqual([{ id: 'new', url: first.url }]),
  );
});

it('keeps the members when its first node is emptied, and prefers an address with a cluster', async () => {
  const members: object[] = [];
  let known = members;
  const first = await answering(() => ({ id: 'n1', members: known }));
  const second = await answering(() => ({ id: 'n2', members }));
  const add = (id: string, url: string) => members.push({ id, url, address: 'a:1', role: 'voter' });
  add('n2', second.url);
  const cluster = clusterAt(first.url);
  await cluster.start();
  known = [];
  add('n3', 'http://127.0.0.1:1');
  await eventually(() => expect(cluster.targetOf('n3').url.port).toBe('1'));

  const later = await RemoteCluster.atAnyOf([new URL(first.url), new URL(second.url)], null);
  later.stop();
  expect(later.report().elsewhere?.map(({ id }) => id)).toEqual(['n2', 'n3']);
});

it('starts with the next address if the first does not answer, and fails if none does', async () => {
  const stopped = await answering(() => ({}));
  const running = await answering(() => ({ id: 'n2', members: [] }));
  stopped.close();
  const addresses = [new URL(stopped.url), new URL(running.url)];
  const cluster = await RemoteCluster.atAnyOf(addresses, null);
  cluster.stop();
  expect(cluster.report().elsewhere).toEqual([{ id: 'n2', url: running.url }]);
  running.close();
  await expect(RemoteCluster.atAnyOf(addresses, null)).rejects.toThrow(stopped.url);
});

it('reaches each node at its own address if the first address is that of a load balancer', async () => {
  const members: object[] = [];
  const nodes = [];
  for (const id of ['n1', 'n2']) {
    const { url } = await answering(() => ({ id, members }));
    members.push({ id, url, address: 'a:1', role: 'voter' });
    nodes.push({ id, url });
  }
  const balancer = await answering(() => ({ id: 'n1', members }));
  const cluster = clusterAt(balancer.url);
  await cluster.start();
  expect(cluster.report().elsewhere).toEqual(nodes);
});

it('keeps the address of a tunnel if a node of another cluster answers at the published one', async () => {
  const other = await answering(() => ({ id: 'n1', clusterId: 'other', members: [] }));
  const members = [{ id: 'n1', url: other.url, address: 'a:1', role: 'voter' }];
  const tunnel = await answering(() => ({ id: 'n1', clusterId: 'wanted', members }));
  const cluster = clusterAt(tunnel.url);
  await cluster.start();
  expect(cluster.report().elsewhere).toEqual([{ id: 'n1', url: tunnel.url }]);
});

it('reports why it cannot show a cluster', async () => {
  const refusing = await answering(
    () => ({
      code: 'forbidden',
      message: 'Add this name to QUORATE_ALLOWED_HOSTS.',
      outcome: 'not-applied',
      retryable: false,
      leader: null,
    }),
    403,
  );
  await expect(clusterAt(refusing.url).start()).rejects.toThrow('QUORATE_ALLOWED_HOSTS');
  const other = await answering(() => ({ hello: 'world' }));
  await expect(clusterAt(other.url).start()).rejects.toThrow('is not from a node');
  other.close();
  await expect(clusterAt(other.url).start()).rejects.toThrow('No response from');
});

it('refuses to start or stop nodes, which run on other machines', async () => {
  const node = await answering(() => ({ id: 'n1', members: [] }));
  const cluster = clusterAt(node.url);
  await cluster.start();
  await expect(cluster.perform()).rejects.toThrow('on their own machines');
});

it('keeps the path of its address, also for the requests of the page', async () => {
  const proxy = await answering((path) => ({
    id: path === '/staging/status' ? 'staging' : 'live',
    members: [],
    path,
  }));
  const fleet = clusterAt(`${proxy.url}/staging/`);
  await fleet.start();
  const init = {
    info: supervisorInfo('', 0, null),
    pageDirs: {
      dashboard: temporaryFolder(onTestFinished),
      playground: temporaryFolder(onTestFinished),
    },
    failed: vi.fn(),
  };
  const app = await serve({ ...init, fleet, port: 0, login: new Login(null) });
  onTestFinished(() => app.close());
  const answer = await fetch(`${app.listeningOrigin}/nodes/staging/kv/..data?a=1`);
  expect(await answer.json()).toMatchObject({ path: '/staging/kv/..data?a=1' });
});

it('does not send its token to a published http address if it was given an https address', async () => {
  const members = [{ id: 'n2', url: 'http://n2.example:8000', address: 'a:1', role: 'voter' }];
  const send = vi
    .spyOn(globalThis, 'fetch')
    .mockResolvedValue(Response.json({ id: 'n1', members }));
  onTestFinished(() => send.mockRestore());
  const cluster = new RemoteCluster(new URL('https://n1.example'), 'secret');
  await cluster.start();
  cluster.stop();
  expect(cluster.targetOf('n2').url.protocol).toBe('https:');
});

/** The hosts at which the dashboard reaches nodes that publish these hosts. */
async function reachedHosts(first: string, published: readonly string[]): Promise<string[]> {
  const members = published.map((host, n) => ({
    id: `n${n}`,
    url: `http://${host}:8000`,
    address: 'a:1',
    role: 'voter',
  }));
  const send = vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(() => Promise.resolve(Response.json({ id: 'n0', members })));
  onTestFinished(() => send.mockRestore());
  const cluster = clusterAt(`http://${first}:8000`);
  await cluster.start();
  return members.map(({ id }) => cluster.targetOf(id).url.hostname);
}

it.each([
  ['127.0.0.11', ['127.0.0.11', '127.0.0.12', '127.0.0.13']],
  ['127.0.0.2', ['127.0.0.2', '127.0.0.1']],
  ['localhost', ['127.0.0.1', '127.0.0.2']],
])('through %s, reaches each local node at its own address among %j', async (first, published) => {
  expect(await reachedHosts(first, published)).toEqual(published);
});

it.each([
  ['n0.example', ['127.0.0.11', '127.0.0.12']],
  ['127.0.0.5', ['127.0.0.1', 'localhost']],
])('uses the machine or tunnel %s for nodes that publish %j', async (first, published) => {
  expect(await reachedHosts(first, published)).toEqual([first, first]);
});
