import { expect, it, vi } from 'vitest';
import type { ConnectOptions } from '../options.js';
import { FakeCluster, systemError } from '../test/fake-cluster.js';
import { collect, reset, Stream, textOf } from '../test/fake-stream.js';

/** A client that only watches. The nodes that are not in `cluster.members` are down. */
async function watching(urls?: string, options?: ConnectOptions) {
  const cluster = new FakeCluster();
  const streams: (Stream & { node: string })[] = [];
  cluster.intercept = ({ route, query, node }) => {
    if (!cluster.members.includes(node)) return systemError('ECONNREFUSED');
    if (route !== 'GET /watch') return undefined;
    streams.push(Object.assign(new Stream(new URLSearchParams(query)), { node }));
    return stream().response;
  };
  const stream = () => streams.at(-1)!;
  const db = cluster.connect(urls, options);
  const { seen } = await collect(db.watch('', { progress: true }));
  await stream().send(reset(1));
  await vi.advanceTimersByTimeAsync(3000);

  const announce = (configurationIndex: number, ids: string[]) => {
    const members = ids.map((id) => ({ id, url: cluster.published(id) }));
    const membership = { configurationIndex, members };
    return stream().send(textOf({ type: 'progress', index: 2, membership }));
  };
  /** Only these nodes run on. Returns the node of the watch's stream afterwards; null if it has none. */
  const leaveOnly = async (...ids: string[]) => {
    Object.assign(cluster, { members: ids, leader: ids[0], term: cluster.term + 1 });
    await stream().cut();
    await vi.advanceTimersByTimeAsync(3000);
    return stream().isOpen ? stream().node : null;
  };
  /** Each call lets the client request the status of its home. */
  const survey = async (waitMs = 2100) => {
    void db.get('a');
    await vi.advanceTimersByTimeAsync(waitMs);
  };
  return { cluster, seen, announce, leaveOnly, survey };
}

it('a watch follows the announced members after all nodes that it knew have stopped', async () => {
  const { announce, leaveOnly } = await watching();
  await announce(9, ['n3', 'n4']);
  expect(await leaveOnly('n4')).toBe('n4');
});

it('an announcement causes no request, and the loop does not see it', async () => {
  const { cluster, seen, announce } = await watching();
  cluster.received.length = 0;
  await announce(9, ['n1', 'n2', 'n3', 'n4']);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(cluster.received).toEqual([]);
  expect(seen.at(-1)).toEqual({ type: 'progress', index: 2, cursor: 'ours:2' });
});

it.each([
  ['with discover: false', 'http://n1', { discover: false }, 'http://n4'],
  ['over http, if its own URLs use https', 'https://n1', {}, 'http://n4'],
  ['on its own machine', 'http://n1', {}, 'http://localhost:8000'],
])('a client contacts no announced member %s', async (_how, urls, options, published) => {
  const { cluster, announce, leaveOnly } = await watching(urls, options);
  cluster.published = () => published;
  await announce(9, ['n4']);
  await leaveOnly('n4');
  expect(cluster.received.map(({ base }) => base)).not.toContain(published);
});

it('the report of a follower that is behind does not replace an announcement', async () => {
  const { cluster, announce, leaveOnly, survey } = await watching();
  cluster.leader = 'n4';
  await announce(9, ['n1', 'n2', 'n3', 'n4']);
  await survey();
  expect(await leaveOnly('n4')).toBe('n4');
});

it.each([
  ['the leader with a lower index, as after a rollback,', 'n2', 5],
  ['a follower with a higher index', 'unreachable', 12],
])('a later report of %s replaces an announcement', async (_who, leader, configurationIndex) => {
  const { cluster, announce, leaveOnly, survey } = await watching();
  await announce(9, ['n1', 'n2', 'n3', 'n4']);
  Object.assign(cluster, { leader, configurationIndex, members: ['n1', 'n2', 'n3', 'n5'] });
  await survey();
  expect(await leaveOnly('n5')).toBe('n5');
});

it("the leader's report does not replace an announcement that has overtaken it", async () => {
  const { cluster, announce, leaveOnly, survey } = await watching();
  const { intercept } = cluster;
  const lateReports: (() => void)[] = [];
  cluster.intercept = (request) => {
    if (request.route !== 'GET /status') return intercept(request);
    const report = cluster.status(request.node);
    return new Promise((resolve) => lateReports.push(() => resolve(report)));
  };
  await survey(100);
  cluster.intercept = intercept;
  await announce(9, ['n3', 'n4']);
  expect(lateReports).toHaveLength(1);
  for (const send of lateReports) send();
  expect(await leaveOnly('n4')).toBe('n4');
});
