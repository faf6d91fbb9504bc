import { expect, it, vi } from 'vitest';
import type { CallOptions } from '../options.js';
import { after, FakeCluster } from '../test/fake-cluster.js';
import { pause } from '../time/pause.js';

/** A client whose first node, or whose leader, has just become silent. */
async function besideSilent(silent: string) {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  await after(100, db.set('a', '1'));
  cluster.intercept = ({ node }) => (node === silent ? 'silence' : undefined);
  return { cluster, db };
}

function abortedAfter(ms: number): CallOptions {
  const control = new AbortController();
  setTimeout(() => control.abort(), ms);
  return { signal: control.signal };
}

it.each([
  ['a timeout of 20 ms', 20, (timeoutMs: number) => ({ timeoutMs })],
  ['a timeout of 1000 ms', 1000, (timeoutMs: number) => ({ timeoutMs })],
  ['a timeout of 1900 ms', 1900, (timeoutMs: number) => ({ timeoutMs })],
  ['a signal that aborts after 500 ms', 500, abortedAfter],
])('a client leaves a silent node within 2.5 s, after one call with %s', async (_, ms, limit) => {
  const { db } = await besideSilent('n1');
  const read = () => db.get('a', { consistency: 'local', ...limit(ms) });
  expect(await after(2500, read())).toBeInstanceOf(Error);
  expect(await after(0, read())).toBe('a');
});

it('short writes reach a leader that only the client cannot reach, through a follower', async () => {
  const { db } = await besideSilent('n2');
  const write = () => db.set('a', '2', { timeoutMs: 1000 });
  expect(await after(2500, write())).toMatchObject({ code: 'timeout' });
  expect(await after(0, write())).toMatchObject({ index: 1 });
});

it.each([0, 200])('close() %i ms after a timeout leaves no probe and no timer', async (ms) => {
  const { cluster, db } = await besideSilent('n1');
  await after(1000 + ms, db.get('a', { consistency: 'local', timeoutMs: 1000 }));
  await after(150, db.close());
  const probes = cluster.to('GET /status').filter(({ node }) => node === 'n1');
  expect(probes.at(-1)?.init.signal?.aborted).toBe(true);
  expect(vi.getTimerCount()).toBe(0);
});

it.each([
  ['time out', 'n2'],
  ['move to a new leader', 'n3'],
])('a write completes at a node that responds within 2 s, while reads %s', async (_, leader) => {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  await after(100, db.get('a'));
  const removed = { index: 1, term: 1, removed: 1, more: false };
  cluster.intercept = ({ node, route, init }) => {
    if (node !== 'n2') return undefined;
    if (route === 'GET /kv') return 'silence';
    const response = route === 'GET /status' ? cluster.status(node) : Response.json(removed);
    const signal = init.signal!;
    return pause(1900, { signal }).then(() => (signal.throwIfAborted(), response));
  };
  Object.assign(cluster, { leader, term: leader === 'n2' ? 1 : 2 });
  const write = db.removePrefix('a');
  await after(0, db.get('a', { timeoutMs: 500 }));
  expect(await after(2000, write)).toMatchObject({ removed: 1 });
});
