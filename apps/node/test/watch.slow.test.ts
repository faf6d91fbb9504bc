import { writeFile } from 'node:fs/promises';
import { connect } from '@quorate/client';
import { SnapshotTaken, WatchEvent } from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { EventSource } from 'eventsource';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { runOffline } from './run-offline.js';

let cluster: Cluster<HostedNode>;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3, { QUORATE_CHAOS: 'on', ...quickElections });
  return () => cluster[Symbol.asyncDispose]();
});

function clientOf(nodes = cluster.nodes) {
  const db = connect(
    nodes.map(({ url }) => url),
    { timeoutMs: 60_000 },
  );
  onTestFinished(() => db.close());
  return db;
}

async function aFollower(): Promise<HostedNode> {
  const leader = await cluster.settled();
  return cluster.nodes.find((node) => node !== leader)!;
}

/** Reads a stream with the independent package `eventsource`. */
function listen(node: HostedNode, query: string) {
  const source = new EventSource(`${node.url}/watch?${query}`);
  onTestFinished(() => source.close());
  const events: WatchEvent[] = [];
  for (const type of ['reset', 'change', 'progress', 'end']) {
    source.addEventListener(type, ({ data }) =>
      events.push(WatchEvent.parse(JSON.parse(data as string))),
    );
  }
  const all = <Type extends string>(type: Type) =>
    events.filter((event): event is WatchEvent & { type: Type } => event.type === type);
  const nth = <Type extends string>(type: Type, n = 0) => until(type, () => all(type)[n]);
  return { all, nth };
}

it('one stream carries several prefixes and keys with their values, and one entry is one event', async () => {
  const db = clientOf();
  await db.set('one/a', 'two\n\ndata: lines');
  const stream = listen(await aFollower(), 'prefix=one/&prefix=two/&key=three');
  expect(await stream.nth('reset')).toMatchObject({
    items: [{ key: 'one/a', value: 'two\n\ndata: lines' }],
  });
  for (const key of ['one/b', 'threes', 'three', 'two/a']) await db.set(key, Uint8Array.of(255));
  await db.removePrefix('one/');
  await stream.nth('change', 3);
  expect(stream.all('change').map(({ changes }) => changes)).toMatchObject([
    [{ type: 'set', key: 'one/b', value: '/w==', encoding: 'base64' }],
    [{ key: 'three' }],
    [{ key: 'two/a' }],
    ['one/a', 'one/b'].map((key) => ({ type: 'remove', key })),
  ]);
});

it('a transaction is one event, and so is the expiry of its keys on an idle cluster', async () => {
  const stream = listen(await aFollower(), 'prefix=short/');
  await stream.nth('reset');
  const keys = ['short/a', 'short/b'];
  await clientOf().txn({ then: keys.map((key) => ({ type: 'set', key, value: '', ttlMs: 100 })) });
  expect((await stream.nth('change')).changes).toMatchObject(
    keys.map((key) => ({ type: 'set', key })),
  );
  expect((await stream.nth('change', 1)).changes).toEqual(
    keys.map((key) => ({ type: 'expire', key })),
  );
});

it('a watch of a lock shows its holder and value, and not the key of the same name', async () => {
  const db = clientOf();
  const early = db.watchHolder('chief');
  expect((await early.next()).value).toBeNull();
  const work = async ({ token }: { token: number }) => {
    await db.set('chief', 'a key');
    for (const holders of [early, db.watchHolder('chief')]) {
      expect((await holders.next()).value).toMatchObject({ token, value: 'host-1' });
    }
  };
  await db.lock('chief', work, { value: 'host-1' });
  expect((await early.next()).value).toBeNull();
});

it.each(['/kv/gap', '/kv?prefix=gap', '/kv?prefix=gap&count=true'])(
  'a watch after the read index of %s misses and repeats no change',
  async (path) => {
    const db = clientOf();
    await db.remove('gap');
    const [first, second] = cluster.nodes;
    const read = await until('a read', async () =>
      (await first!.fetch(path)).headers.get('quorate-read-index'),
    );
    const { index } = await db.set('gap', '');
    expect(await listen(second!, `key=gap&after=${read}`).nth('change')).toMatchObject({ index });
  },
);

it('eventsource, a watch and a mirror resume without a gap when their node restarts under writes', async () => {
  const db = clientOf();
  const leader = await cluster.settled();
  const { index: after } = await db.remove('run/');
  const stream = listen(leader, `prefix=run/&after=${after}`);
  // A new client knows only its own URL, so each stream starts at the node that restarts.
  const watch = clientOf([leader]).watch('run/');
  await Promise.all([stream.nth('progress'), watch.next()]);
  const written: number[] = [];
  const write = async () => {
    for (let i = 0; i < 10; i++) written.push((await db.set(`run/${written.length}`, '')).index);
  };
  const mirror = clientOf([leader]).mirror('run/');
  await Promise.all([write(), mirror.next()]);
  await Promise.all([write(), leader.stop()]);
  await Promise.all([write(), leader.start()]);

  await stream.nth('change', written.length - 1);
  expect(stream.all('change')).toMatchObject(written.map((index) => ({ index })));
  for (const index of written) {
    expect((await watch.next()).value).toMatchObject({ type: 'change', index });
  }
  for await (const keys of mirror) {
    expect([...keys.values()].map(({ index }) => index)).toEqual(written.slice(0, keys.size));
    if (keys.size === written.length) break;
  }
});

it('an isolated node ends its streams, and serves a later cursor only when it has caught up', async () => {
  const node = await aFollower();
  const others = cluster.nodes.filter((other) => other !== node);
  const db = clientOf(others);
  const early = listen(node, 'key=cut');
  await early.nth('reset');
  await node.cutOff(others);
  const [first, second] = [await db.set('cut', '1'), await db.set('cut', '2')];
  const late = listen(node, `key=cut&after=${first.index}`);
  expect(await early.nth('end')).toMatchObject({ error: { code: 'stale' } });
  expect(await late.nth('end')).toMatchObject({ error: { retryable: true } });
  await node.fetch('/faults', { method: 'DELETE' });
  expect(await early.nth('change')).toMatchObject({ index: first.index });
  expect(await late.nth('change')).toMatchObject({ index: second.index });
});

it('tells proxies not to buffer, and forgets a stream whose reader has left', async () => {
  const node = await cluster.settled();
  const streams = (count: number) =>
    until(`${count} streams`, async () => {
      const metrics = await (await node.fetch('/metrics')).text();
      return metrics.includes(`\nquorate_watch_streams ${count}\n`);
    });
  const { headers, body } = await node.fetch('/watch?key=a');
  expect(headers.get('x-accel-buffering')).toBe('no');
  expect((await node.fetch('/watch?key=a', { method: 'HEAD' })).status).toBe(200);
  await streams(1);
  await body!.cancel();
  await streams(0);
});

it.each([
  ['Name what to watch', 400, ''],
  ['The key is empty', 400, 'key='],
  ['not percent-encoded', 400, 'prefix=a&prefix=%ff'],
  ["after='x' is neither", 400, 'key=a&after=x'],
  ['at most 100', 400, 'key=a&'.repeat(101)],
  ['the limit is 1024', 413, `prefix=${'a'.repeat(1025)}`],
])('refuses a wrong request with "%s"', async (message, status, query) => {
  const answer = cluster.nodes[0]!.fetch(`/watch?${query}`, {
    headers: { accept: 'text/event-stream' },
  });
  expect((await failure(answer, status)).message).toContain(message);
});

it('a restarted node resumes a watch from the index of its snapshot', async () => {
  await using own = await Cluster.start(HostedNode, 1);
  const node = await own.settled();
  const db = clientOf([node]);
  await db.set('a', 'in the snapshot');
  const { index: after } = await db.request({ method: 'POST', path: '/snapshot' }, SnapshotTaken);
  // An entry without a change.
  await db.remove('none');
  const { index } = await db.set('a', 'missed');
  // This write stores the commit index, so that the node replays the others while it opens.
  await db.set('b', '');
  await node.stop();
  await node.start();
  const first = async (cursor: number) => (await db.watch('a', { after: cursor }).next()).value;
  expect(await first(after)).toMatchObject({ type: 'change', index });
  expect(await first(after - 1)).toMatchObject({ type: 'reset' });
});

it('a removal before a snapshot shows as a reset after a restart, and in a restored cluster', async () => {
  await using own = await Cluster.prepare(HostedNode, 2);
  const [old, restored] = own.nodes as [HostedNode, HostedNode];
  await old.start();
  await success(old.fetch('/bootstrap', { method: 'POST' }));
  const db = clientOf([old]);
  await db.set('a', '');
  const query = `key=a&after=${(await db.watch('a').next()).value!.cursor}`;
  await db.remove('a');
  await runOffline(restored, ['restore', await old.saveBackup()]);
  await db.close();
  await old.stop();
  await Promise.all([old.start(), restored.start()]);
  expect(await listen(old, query).nth('reset')).toMatchObject({
    reason: 'history-missing',
    items: [],
  });
  expect(await listen(restored, query).nth('reset')).toMatchObject({
    reason: 'other-cluster',
    items: [],
  });
});

it('a client that only watches follows the node that has replaced its only member', async () => {
  await using own = await Cluster.prepare(HostedNode, 2);
  const [old, next] = [own.nodes[0]!, own.nodes[1]!];
  await Promise.all([old.start(), next.start()]);
  await own.form([old]);
  const [events, stream] = [clientOf([old]).watch('a'), listen(old, 'key=a')];
  await Promise.all([events.next(), stream.nth('reset')]);

  await success(old.fetch(`/join?nodeId=${next.id}&raftPort=${next.raftPort}`));
  await own.settled();
  const { configurationIndex, members } = await old.status();
  const membership = { configurationIndex, members: members.map(({ id, url }) => ({ id, url })) };
  await expect
    .poll(() => stream.all('progress'))
    .toContainEqual(expect.objectContaining({ membership }));

  await own.makeLeader(next);
  await success(next.fetch(`/members/${old.id}`, { method: 'DELETE' }));
  await old.stop();
  await clientOf([next]).set('a', 'followed');
  expect((await events.next()).value).toMatchObject({ changes: [{ key: 'a' }] });
});

it('a page of another origin can resume with a token, until the token is withdrawn', async () => {
  await using own = await Cluster.prepare(HostedNode, 1);
  const node = own.nodes[0]!;
  const [file, origin] = [`${node.volumeDir}.tokens`, 'http://localhost:1234'];
  await writeFile(file, 'operator first-token-0123456789abcdef012345678 page\n');
  await node.start({ QUORATE_TOKENS_FILE: file, QUORATE_ALLOWED_ORIGINS: origin });
  const headers = {
    origin,
    authorization: 'Bearer first-token-0123456789abcdef012345678',
    'last-event-id': '1',
  };
  await failure(node.fetch('/watch?key=a', { headers }), 503, 'not-bootstrapped');
  await success(node.fetch('/bootstrap', { method: 'POST', headers }));

  const preflight = await node.fetch('/watch', {
    method: 'OPTIONS',
    headers: { origin, 'access-control-request-method': 'GET' },
  });
  expect(preflight.headers.get('access-control-allow-headers')).toMatch(
    /authorization.*last-event-id/,
  );
  const answer = await node.fetch('/watch?key=a', { headers });
  expect(answer.headers.get('access-control-allow-origin')).toBe(origin);
  await writeFile(file, 'operator second-token-0123456789abcdef012345678 page\n');
  expect(await answer.text()).toMatch(/event: progress.*event: end.*"unauthorized"/s);
});
