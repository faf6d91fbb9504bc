import { describe, expect, it, vi } from 'vitest';
import { after, FakeCluster, type Received, refusal, systemError } from '../test/fake-cluster.js';
import { collect, reset, Stream } from '../test/fake-stream.js';

interface Identity {
  readonly clusterId: string;
  readonly firstClusterId: string | null;
  readonly commitIndex: number;
}

const original: Identity = { clusterId: 'a', firstClusterId: 'a', commitIndex: 50 };
const restored: Identity = { clusterId: 'b', firstClusterId: 'a', commitIndex: 2e9 };
const restoredAgain: Identity = { clusterId: 'c', firstClusterId: 'a', commitIndex: 3e9 };
const fresh: Identity = { clusterId: 'x', firstClusterId: 'x', commitIndex: 90 };
const restoredStranger: Identity = { clusterId: 'y', firstClusterId: 'x', commitIndex: 2e9 };

const namedIn = ({ init }: Received) => new Headers(init.headers).get('quorate-cluster');

/** A client that has used the cluster `first`. A node without an identity is down. */
async function setUp(first: Identity, urls?: string) {
  const cluster = new FakeCluster();
  const nodes: Record<string, Identity | null> = { n1: first, n2: first, n3: first };
  /** The cluster of each applied write. */
  const written: string[] = [];
  const streams: Stream[] = [];
  cluster.intercept = (request) => {
    const { node, route } = request;
    const identity = nodes[node];
    if (!identity) return systemError('ECONNREFUSED');
    if (route === 'GET /status') return cluster.status(node, identity);
    const isOwn = (namedIn(request) ?? identity.clusterId) === identity.clusterId;
    if (!isOwn) {
      return refusal(421, 'wrong-cluster', { retryable: true });
    }
    if (route === 'POST /batch') written.push(identity.clusterId);
    if (route !== 'GET /watch') return undefined;
    streams.push(new Stream(new URLSearchParams()));
    return streams.at(-1)?.response;
  };
  const db = cluster.connect(urls);
  await after(5000, db.get('k'));
  await after(5000, db.get('k'));
  const replaceAll = (next: Identity) => Object.assign(nodes, { n1: next, n2: next, n3: next });
  return { cluster, db, nodes, written, streams, replaceAll };
}

describe('a client follows', () => {
  it.each([
    ['a restored cluster', original, restored],
    ['a second restore of the same data', restored, restoredAgain],
    [
      'a restore from a backup that names no cluster',
      original,
      { ...restored, firstClusterId: null },
    ],
    ['a restore of such a restored cluster', { ...restored, firstClusterId: null }, restoredAgain],
  ])('%s', async (_, first, next) => {
    const { db, written, replaceAll } = await setUp(first);
    replaceAll(next);
    expect(await after(500, db.set('k', '1'))).toMatchObject({ index: 1 });
    expect(written).toEqual([next.clusterId]);
  });
});

describe('a client does not write to', () => {
  it.each([
    ['a new cluster', original, fresh],
    ['a restored cluster with other data', original, restoredStranger],
    ['the cluster that its own has replaced', restored, original],
    ['an earlier restore of the same data', restoredAgain, restored],
  ])('%s, and names the cause', async (_, first, next) => {
    const { db, written, replaceAll } = await setUp(first);
    replaceAll(next);
    const error = await after(15_000, db.set('k', '1'));
    expect(error).toMatchObject({ code: 'wrong-cluster', outcome: 'not-applied' });
    expect(String(error)).toContain(`cluster ${next.clusterId},`);
    expect(written).toEqual([]);
  });

  it('a restored copy at a published URL', async () => {
    const { db, nodes, written } = await setUp(original, 'http://n1');
    nodes.n2 = restored;
    for (let i = 0; i < 3; i++) await after(2100, db.set('k', '1'));
    expect(written).toEqual(['a', 'a', 'a']);
  });
});

it('a client stays with the recovered node when the old majority returns, also while that node is down', async () => {
  const { cluster, db, nodes, written } = await setUp(original);
  Object.assign(nodes, { n1: restored, n2: null, n3: null });
  await after(2100, db.set('k', '1'));
  Object.assign(nodes, { n2: original, n3: original });
  cluster.term = 9;
  for (let i = 0; i < 2; i++) await after(2100, db.set('k', '1'));
  nodes.n1 = null;
  const call = db.set('k', '1');
  expect(await after(3000, call)).toBe('open');
  nodes.n1 = restored;
  await after(500, call);
  expect(written).toEqual(['b', 'b', 'b', 'b']);
});

describe('while its cluster serves, and cannot reach n1,', () => {
  async function withoutN1() {
    const { cluster, db, nodes, written } = await setUp(original);
    const serving = { ...original, unreachable: ['n1'] };
    Object.assign(nodes, { n1: null, n2: serving, n3: serving });
    const writeFor = async (seconds: number) => {
      cluster.received.length = 0;
      for (let i = 0; i < 2 * seconds; i++) await after(500, db.set('k', '1'));
    };
    const probed = () => cluster.to('GET /status').map(({ node }) => node);
    await writeFor(5);
    return { nodes, written, writeFor, probed };
  }

  it('a client moves to a recovered n1 within five seconds', async () => {
    const { nodes, written, writeFor } = await withoutN1();
    nodes.n1 = restored;
    await writeFor(5);
    expect(written.at(-1)).toBe('b');
  });

  it('a client asks n1 every four seconds instead of its routine checks, until n1 is back', async () => {
    const { nodes, writeFor, probed } = await withoutN1();
    await writeFor(60);
    expect(probed().filter((node) => node === 'n1').length).toBeLessThanOrEqual(15);
    expect(probed()).not.toContain('n3');
    Object.assign(nodes, { n1: original, n2: original, n3: original });
    await writeFor(3);
    await writeFor(20);
    expect(new Set(probed())).toEqual(new Set(['n2']));
  });
});

it('a watch ends with the cause when every URL leads to a new cluster', async () => {
  const { db, streams, replaceAll } = await setUp(original);
  const { ended } = await collect(db.watch(''));
  await streams[0]!.send(reset(1));
  replaceAll(fresh);
  await streams[0]!.cut();
  expect(await after(0, ended)).toMatchObject({ code: 'wrong-cluster', about: 'call' });
});

it('a watch waits while only the replaced cluster answers', async () => {
  const { db, streams, replaceAll } = await setUp(restored);
  const { ended } = await collect(db.watch(''));
  replaceAll(original);
  await streams[0]!.cut();
  await vi.advanceTimersByTimeAsync(40_000);
  replaceAll(restored);
  expect([await after(3000, ended), streams.length]).toEqual(['open', 2]);
});

it('a leftover node without a leader does not decide the cluster of a new client', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ node, route }) =>
    node === 'n1' && route === 'GET /status'
      ? cluster.status(node, { ...fresh, leader: null })
      : undefined;
  expect(await after(0, cluster.connect().get('k'))).toBe('k');
  expect(cluster.to('GET /kv').map(namedIn)).toEqual(['ours']);
});
