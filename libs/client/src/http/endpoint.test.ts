import { requestIdHeader, requestIdIn } from '@quorate/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { after, FakeCluster, type Received } from '../test/fake-cluster.js';

const idOf = ({ init }: Received) => requestIdIn(new Headers(init.headers).get('accept') ?? '');

it('each request turns off the cache of fetch, and has an id of its own', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  await after(100, Promise.all([db.set('a', '1'), db.status(), db.status()]));
  for (const { init } of cluster.received) {
    expect(init).toMatchObject({ cache: 'no-store', next: { internal: true } });
  }
  expect(new Set(cluster.received.map(idOf)).size).toBe(cluster.received.length);
});

it('a runtime that refuses the option cache does not get it', async () => {
  onTestFinished(() => void vi.resetModules().unstubAllGlobals());
  vi.resetModules().stubGlobal('Request', function () {
    throw new TypeError("The 'cache' field is not implemented.");
  });
  const { withoutCache } = await import('./endpoint.js');
  expect(withoutCache()).toEqual({});
});

it('an answer is accepted if a proxy has doubled its id', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = (request) => {
    const answer = Response.json({ keys: 3, index: 1 });
    for (let i = 0; i < 2; i++) answer.headers.append(requestIdHeader, idOf(request)!);
    return answer;
  };
  expect(await after(0, cluster.connect('http://n1').count())).toBe(3);
});

it('a call moves on from a URL at which a cache answers', async () => {
  const cluster = new FakeCluster();
  const headers = { [requestIdHeader]: 'earlier' };
  cluster.intercept = ({ node, route }) =>
    node === 'n2' && route === 'GET /kv' ? Response.json({}, { headers }) : undefined;
  expect(await after(1000, cluster.connect('http://n2,http://n1').get('a'))).toBe('a');
});
