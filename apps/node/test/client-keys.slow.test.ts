import { type Client, connect, connectNode, QuorateError } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { clientKinds } from './client-kinds.js';

let url: string;
let prefixes = 0;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = await cluster.settled());
  return () => cluster[Symbol.asyncDispose]();
});

const kinds = clientKinds(() => [url]);

/** A client, and one for a prefix that no other test has. */
function withPrefix(root: Client): { root: Client; db: Client; prefix: string } {
  const prefix = `test-${++prefixes}/`;
  return { root, db: root.withPrefix(prefix), prefix };
}

async function keysOf(items: AsyncIterable<{ key: string }>): Promise<string[]> {
  const keys = [];
  for await (const { key } of items) keys.push(key);
  return keys;
}

const ttlOf = async (db: Client, key: string) => (await db.getEntry(key))?.ttlMs;
const aborted = (signal: AbortSignal) =>
  new Promise((resolve) => signal.addEventListener('abort', resolve));
const addOne = (count = 0) => count + 1;

it.each([...kinds, ['one node', () => connectNode(url)]])(
  'the client of %s touches a key and keeps its TTL',
  async (_kind, open) => {
    const { db } = withPrefix(open());
    expect(await db.touch('a', { ttlMs: 600_000 })).toBe(false);
    await db.set('a', '1', { ttlMs: 600_000, keepTtl: true });
    expect(await db.touch('a', { ttlMs: 9_000_000 })).toBe(true);
    await db.set('a', '2', { keepTtl: true });
    await db.txn({ then: [{ type: 'set', key: 'a', value: '3', keepTtl: true }] });
    expect(await ttlOf(db, 'a')).toBeGreaterThan(600_000);
    await expect(db.touch('a', {})).rejects.toMatchObject({ code: 'invalid-argument' });
    const stale = { ttlMs: 1, fence: { lock: 'free', token: 1 } };
    await expect(db.touch('a', stale)).rejects.toMatchObject({ code: 'lock-lost' });
  },
);

describe.each(kinds)('with the client of %s', (_kind, openRoot) => {
  const open = () => withPrefix(openRoot());

  describe('update', () => {
    it('loses no change of several clients', async () => {
      const { db, prefix } = open();
      const clients = [db, open().root.withPrefix(prefix)];
      const counts = await Promise.all(
        clients.flatMap((each) => Array.from({ length: 6 }, () => each.update('n', addOne))),
      );
      expect([new Set(counts).size, await db.getJson<number>('n')]).toEqual([12, 12]);
    });

    it('starts again after another write, but not after an error of the change', async () => {
      const { db } = open();
      const seen: unknown[] = [];
      await db.update<number>('n', async (count) => {
        if (seen.push(count) === 1) await db.setJson('n', 7);
        return addOne(count);
      });
      expect(seen).toEqual([undefined, 7]);
      const failing = db.update('n', () => db.set('n', '0', { ifAbsent: true }));
      await expect(failing).rejects.toMatchObject({ code: 'condition-failed' });
      await expect(db.update('n', () => undefined)).rejects.toBeInstanceOf(QuorateError);
      expect(await db.get('n')).toBe('8');
    });

    it('keeps the TTL unless it is given one', async () => {
      const { db } = open();
      await db.update('n', addOne, { ttlMs: 9_000_000 });
      await db.update('n', addOne);
      expect(await ttlOf(db, 'n')).toBeGreaterThan(600_000);
      await db.update('n', addOne, { ttlMs: 600_000 });
      expect(await ttlOf(db, 'n')).toBeLessThanOrEqual(600_000);
    });

    it('fails at its time limit while an earlier update of the key has not ended', async () => {
      const { db } = open();
      const nested = db.update('n', () => db.update('n', addOne, { timeoutMs: 1 }));
      await expect(nested).rejects.toMatchObject({ code: 'contended', outcome: 'not-applied' });
      expect(await db.update('n', addOne)).toBe(1);
    });
  });

  describe('a client for a prefix', () => {
    it('reads, changes and removes only its own keys', async () => {
      const { root, db, prefix } = open();
      await root.set('a', 'outside');
      await db.withPrefix('in/').set('a', '1');
      await db.once('job');
      const { results } = await db.txn({
        if: [{ key: 'a', exists: true }],
        else: [
          { type: 'increment', key: 'a' },
          { type: 'get', key: 'in/a' },
        ],
      });
      expect(results).toMatchObject([{ value: 1 }, { found: { key: 'in/a', value: '1' } }]);
      const own = ['a', 'in/a', 'once/job'];
      expect(await keysOf(root.list(prefix))).toEqual(own.map((key) => prefix + key));
      expect([await keysOf(db.list()), await db.count()]).toEqual([own, 3]);
      await expect(db.removePrefix('')).rejects.toThrow('all: true');
      await expect(db.get(undefined as never)).rejects.toThrow('must be a string');
      expect(await db.removePrefix('', { all: true })).toEqual({ removed: 3 });
      expect(await root.get('a')).toBe('outside');
    });

    it('has its own locks, whose fences work with every client', async () => {
      const { root, db, prefix } = open();
      await db.lock('job', async ({ fence, token }) => {
        expect(await db.holder('job')).toMatchObject({ name: 'job', token });
        expect(await root.holder(`${prefix}job`)).toMatchObject({ token });
        for (const each of [db, root]) await each.increment('fenced', { fence });
        for await (const holder of db.watchHolder('job')) {
          expect(holder).toMatchObject({ name: 'job', token });
          break;
        }
      });
    });

    it('watches only its own keys, without the prefix', async () => {
      const { root, db } = open();
      await db.set('a', '1');
      const events = db.watch('');
      expect((await events.next()).value).toMatchObject({ type: 'reset', items: [{ key: 'a' }] });
      await root.set('outside', '');
      await db.txn({
        then: [
          { type: 'set', key: 'b', value: '2' },
          { type: 'remove', key: 'a' },
        ],
      });
      expect((await events.next()).value).toMatchObject({
        changes: [{ key: 'b', entry: { key: 'b', value: '2' } }, { key: 'a' }],
      });
    });

    it('ends its watches, leases and locks when it closes, and leaves its parent open', async () => {
      const { root, db, prefix } = open();
      const [own, parents] = [await db.lease(), await root.lease()];
      await db.set('leased', '', { lease: own });
      const events = db.withPrefix('in/').watch('');
      await events.next();
      const ending = events.next();
      await db.lock('job', async ({ signal }) => {
        const queued = db.lock('job', () => undefined).catch((error: unknown) => error);
        await Promise.all([aborted(signal), db.close()]);
        expect(await queued).toMatchObject({ code: 'closed' });
      });
      expect(await ending).toMatchObject({ done: true });
      await expect(db.get('a')).rejects.toMatchObject({ code: 'closed' });
      expect([own.signal.aborted, parents.signal.aborted]).toEqual([true, false]);
      expect([await root.count(prefix), await root.holder(`${prefix}job`)]).toEqual([0, null]);
    });

    it('waits for its open writes when it closes', async () => {
      const { db } = open();
      let isWritten = false;
      void db.set('a', '').then(() => (isWritten = true));
      await db.close();
      await new Promise(setImmediate);
      expect(isWritten).toBe(true);
    });
  });

  it('await using closes a client, and with it those for its prefixes', async () => {
    const { root, db } = open();
    {
      await using used = root;
      await used.get('a');
    }
    await expect(db.get('a')).rejects.toMatchObject({ code: 'closed' });
  });
});

it.each([
  ['a write', (db: Client) => db.increment('n'), 'unknown'],
  ['a count', (db: Client) => db.count(), 'not-applied'],
  ['a missing key', (db: Client) => db.get('none'), 'not-applied'],
])('the answer to %s is refused when a cache replays it', async (_, call, outcome) => {
  const kept = new Map<string, Response>();
  const caching = async (target: string, init: RequestInit) => {
    if (target.endsWith('/status')) return fetch(target, init);
    if (!kept.has(target)) kept.set(target, await fetch(target, init));
    return kept.get(target)!.clone();
  };
  const root = connect(url, { fetch: caching });
  onTestFinished(() => root.close());
  const { db } = withPrefix(root);
  await call(db);
  const message: unknown = expect.stringContaining('A cache has returned');
  await expect(call(db)).rejects.toMatchObject({ code: 'cached-answer', outcome, message });
});

describe.each(kinds)('for the client of %s, a key that cannot exist', (_kind, open) => {
  it.each([
    ['too long', 'x'.repeat(2000)],
    ['too long with its prefix', 'x'.repeat(1020)],
    ['not valid Unicode', 'a\ud800'],
  ])('because it is %s is missing for reads and removals, and fails writes', async (_why, key) => {
    const { db } = withPrefix(open());
    const reads = [db.get(key), db.getJson(key), db.count(key), keysOf(db.list(key))];
    expect(await Promise.all(reads)).toEqual([null, undefined, 0, []]);
    expect(await db.remove(key)).toMatchObject({ existed: false });
    await expect(db.remove(key, { ifIndex: 1 })).rejects.toMatchObject({
      code: 'condition-failed',
    });
    const fence = { lock: 'free', token: 1 };
    await expect(db.remove(key, { fence })).rejects.toMatchObject({ code: 'lock-lost' });
    await expect(db.set(key, '')).rejects.toMatchObject({ outcome: 'not-applied' });
    await db.close();
    await expect(db.get(key)).rejects.toMatchObject({ code: 'closed' });
  });

  it('because it is empty is missing for reads and removals, and fails writes', async () => {
    const db = open();
    expect(await db.get('')).toBeNull();
    expect(await db.remove('')).toMatchObject({ existed: false });
    await expect(db.set('', '')).rejects.toMatchObject({ outcome: 'not-applied' });
  });
});

describe.each(kinds)('for the client of %s, return ends a loop that waits', (_kind, open) => {
  it.each(['watch', 'mirror', 'watchHolder'] as const)('in %s', async (method) => {
    const { root, db } = withPrefix(open());
    for (const client of [root, db]) {
      const loop = client[method]('never-written');
      await loop.next();
      const waiting = loop.next();
      expect(await loop.return()).toMatchObject({ done: true });
      expect(await waiting).toMatchObject({ done: true });
    }
  });
});
