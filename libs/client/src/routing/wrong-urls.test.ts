import { expect, it } from 'vitest';
import type { Client } from '../client.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';

const notANode = { code: 'not-a-node', outcome: 'not-applied', retryable: false };
const routesOf = (cluster: FakeCluster) => new Set(cluster.received.map(({ route }) => route));

it.each([
  ['no such key', () => refusal(404, 'key-not-found')],
  ['a value', () => new Response('on', { headers: { 'quorate-created-index': '1' } })],
  ['no such method', () => refusal(405, 'method-not-allowed')],
])('a path at which the status gets %s receives no write', async (_, response) => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ route }) => (route === 'GET /status' ? response() : undefined);
  const db = cluster.connect('http://n1/kv');
  for (let i = 0; i < 2; i++) expect(await after(0, db.set('a', '1'))).toMatchObject(notANode);
  expect(routesOf(cluster)).toEqual(new Set(['GET /status']));
});

it('a wrong path receives no write if its node starts after the first call', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n1/kv');
  cluster.intercept = () => systemError('ECONNREFUSED');
  await after(0, db.set('a', '1'));
  cluster.answer('GET /status', refusal(404, 'key-not-found'));
  expect(await after(0, db.set('a', '1'))).toMatchObject(notANode);
});

it('a server without the routes of a node is reported as no node', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = () => refusal(404, 'not-found');
  const client = () => cluster.connect('http://n1');
  for (const call of [
    () => client().get('a'),
    () => client().set('a', '1'),
    () => client().lease(),
  ]) {
    expect(await after(100, call())).toMatchObject(notANode);
  }
});

it('a URL is used as soon as a node responds there', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n1');
  cluster.intercept = () => refusal(404, 'not-found');
  await after(100, db.get('a'));
  cluster.intercept = () => undefined;
  expect(await after(0, db.get('a'))).toBe('a');
});

it.each([403, 404])('a path works behind a proxy that hides the status with %i', async (status) => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ route }) =>
    route === 'GET /status' ? new Response('<html>', { status }) : undefined;
  const db = cluster.connect('http://n1/staging');
  for (let i = 0; i < 3; i++) expect(await after(10, db.set('a', '1'))).toMatchObject({ index: 1 });
  expect(cluster.to('GET /status')).toHaveLength(1);
});

it('a write to a URL without a path does not wait for the status', async () => {
  const cluster = new FakeCluster();
  cluster.answer('GET /status', 'silence');
  expect(await after(0, cluster.connect('http://n1').set('a', '1'))).toMatchObject({ index: 1 });
});

it.each<[string, (db: Client) => Promise<unknown>]>([
  ['a write', (db) => db.set('a', '1')],
  ['a lease', (db) => db.lease()],
])('%s that a wrong URL gets first goes to the right one', async (_, call) => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ node, route }) => {
    if (node === 'dashboard') return refusal(404, 'not-found');
    return route === 'GET /status' ? 'silence' : undefined;
  };
  const result = await after(3000, call(cluster.connect('http://dashboard,http://n1')));
  expect(result).toBeTypeOf('object');
  expect(result).not.toBeInstanceOf(Error);
});

it('a wrong URL beside a right one is skipped, also while the node restarts', async () => {
  const cluster = new FakeCluster();
  let isDown = false;
  cluster.intercept = ({ node }) => {
    if (node === 'dashboard') return refusal(404, 'not-found');
    return isDown ? systemError('ECONNREFUSED') : undefined;
  };
  const db = cluster.connect('http://dashboard,http://n1', { discover: false });
  expect(await after(100, db.get('a', { consistency: 'local' }))).toBe('a');
  isDown = true;
  const write = db.set('a', '1');
  expect(await after(1000, write)).toBe('open');
  isDown = false;
  expect(await after(500, write)).toMatchObject({ index: 1 });
});
