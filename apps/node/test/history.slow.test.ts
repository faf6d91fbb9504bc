import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, connect } from '@quorate/client';
import { HistoryPage } from '@quorate/contract';
import { embed } from '@quorate/embed';
import { temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';

const pageAt = async (node: HostedNode, query: string) =>
  HistoryPage.parse(await success(node.fetch(`/history?${query}`)));

const untilReady = (node: HostedNode) =>
  until(`${node.id} is ready`, async () => (await node.fetch('/health/ready')).ok);

describe('in a cluster of three', () => {
  let nodes: readonly [HostedNode, HostedNode, HostedNode];
  let db: Client;

  beforeAll(async () => {
    const cluster = await Cluster.start(HostedNode, 3);
    nodes = cluster.nodes as typeof nodes;
    db = connect(nodes[0].url);
    return async () => {
      await db.close();
      await cluster[Symbol.asyncDispose]();
    };
  });

  it('pages continue within an entry and at other nodes, while writes go on', async () => {
    const keys = Array.from({ length: 20 }, (_, i) => `paged/${10 + i}`);
    for (const key of keys) await db.set(key, key);
    await db.removePrefix('paged/');
    const seen = [];
    for (let after: string | null = '', turn = 0; after !== null; turn++) {
      const page = await pageAt(nodes[turn % 3]!, `prefix=paged/&limit=3&after=${after}`);
      seen.push(...page.items.map(({ type, key, former }) => [type, key, former?.value]));
      after = page.next;
      await db.set('paged/later', 'x');
    }
    expect(seen.reverse()).toEqual([
      ...keys.map((key) => ['create', key, undefined]),
      ...keys.map((key) => ['remove', key, key]),
    ]);
  });

  it("a client reads the history of its first URL, after the client's own earlier writes", async () => {
    await using other = connect([nodes[2].url, nodes[0].url]);
    const shop = other.withPrefix('shop/');
    void shop.set('tea', Uint8Array.of(0, 255));
    void shop.set('tea', 'new', { ttlMs: 600_000 });
    const { items, nodeId, completeFrom } = await shop.history('tea');
    expect({ nodeId, completeFrom }).toEqual({ nodeId: 'n3', completeFrom: 1 });
    expect(items).toMatchObject([
      { type: 'overwrite', key: 'tea', ttlMs: 600_000 },
      { type: 'create', key: 'tea', former: null },
    ]);
    expect(items[0]!.former!.bytes()).toEqual(Uint8Array.of(0, 255));
  });

  it('a client fills its limit from several pages, and honours `from` and `after`', async () => {
    const { index } = await db.set('large/0', 'x'.repeat(600_000));
    for (const last of '1234') await db.set('large/0', last.padStart(600_000));
    const first = await db.history({ prefix: 'large/' }, { limit: 3 });
    expect(first.items.map(({ former }) => former!.text().at(-1))).toEqual(['3', '2', '1']);
    const rest = await db.history('large/0', { after: first.next!, from: index + 1 });
    expect([rest.items.map(({ type }) => type), rest.next]).toEqual([['overwrite'], null]);
  });

  it('a node has no time for the entries that it replays or catches up on', async () => {
    const [, , node] = nodes;
    await untilReady(node);
    const startedAt = Date.now();
    await db.set('timed', 'seen');
    const timesAt = async () => (await pageAt(node, 'key=timed')).items.map(({ time }) => time);
    expect((await timesAt())[0]).toBeGreaterThanOrEqual(startedAt);
    await node.stop();
    await db.set('timed', 'missed');
    await node.start();
    await untilReady(node);
    await db.set('timed', 'seen again');
    expect(await timesAt()).toEqual([expect.any(Number), null, null]);
  });

  it.each([
    ['', "Send the parameter 'key' or 'prefix'"],
    ['key=', 'The key is empty'],
    ['key=a&prefix=a', 'cannot be combined'],
    ['key=a&after=12', "is not the 'next' of a page"],
  ])('the query "%s" is rejected', async (query, message) => {
    const response = await nodes[0].fetch(`/history?${query}`);
    expect([response.status, await response.text()]).toEqual([
      400,
      expect.stringContaining(message),
    ]);
  });
});

it('the first write after an idle period has a time on each node', async () => {
  await using cluster = await Cluster.start(HostedNode, 3, quickElections);
  await using db = connect(cluster.nodes[0]!.url);
  // A busy machine can make a node fall behind, so one good round is enough.
  await until('each node has the time', async () => {
    // The pause is the subject of the test: it exceeds the lag of a node that is up to date.
    await sleep(2000);
    await db.set('rare', 'x');
    const pages = await Promise.all(cluster.nodes.map((node) => pageAt(node, 'key=rare')));
    return pages.every(({ items }) => items[0]!.time !== null);
  });
});

it('only a token that may write a key or prefix reads its history', async () => {
  const file = join(temporaryFolder(onTestFinished), 'tokens');
  const [reader, team] = ['r'.repeat(32), 't'.repeat(32)];
  writeFileSync(file, `reader ${reader} ray\nwriter:a/ reader:b/ ${team} team\n`);
  await using cluster = await Cluster.prepare(HostedNode, 1, {
    QUORATE_TOKENS_FILE: file,
    RAFT_BOOTSTRAP: 'on',
  });
  const node = cluster.nodes[0]!;
  await node.start();
  await untilReady(node);
  const statusOf = async (token: string, query: string) =>
    (await node.fetch(`/history?${query}`, { headers: { authorization: `Bearer ${token}` } }))
      .status;
  const queries = ['key=a/1', 'prefix=a/', 'key=b/1', 'prefix=b/', 'prefix=a', 'prefix='];
  expect(await Promise.all(queries.map((query) => statusOf(team, query)))).toEqual([
    200, 200, 403, 403, 403, 403,
  ]);
  expect(await statusOf(reader, 'key=a/1')).toBe(403);
});

it('an embedded client reads the history of its own node', async () => {
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await using app = await embed({ inMemory: true, logger });
  const shop = app.db.withPrefix('shop/');
  await Promise.all([shop.set('tea', 'old'), shop.remove('tea'), app.db.set('tea', 'other')]);
  const { items } = await shop.history({ prefix: '' });
  expect(items.map(({ type, key, former }) => [type, key, former?.text()])).toEqual([
    ['remove', 'tea', 'old'],
    ['create', 'tea', undefined],
  ]);
});
