import { describe, expect, it, vi } from 'vitest';
import type { Client } from '../client.js';
import type { ListOptions } from '../options.js';
import { after, FakeCluster } from '../test/fake-cluster.js';
import { holdNext, requests, withPendingWrite, written } from '../test/pending-write.js';
import { OpenTurns } from './open-turns.js';
import { withoutOrder } from './without-order.js';

const page = (more: boolean) => ({ ...written, removed: 1, more });

describe('the first page of removePrefix', () => {
  it('waits for the earlier writes and reads under its prefix, and for no others', async () => {
    const { cluster, db, respond } = await withPendingWrite('a/1');
    const calls = Promise.all([
      db.get('a/1'),
      db.withPrefix('a').removePrefix('/'),
      db.removePrefix('a/2'),
      db.removePrefix('a.'),
    ]);
    await after(100, calls);
    expect(requests(cluster)).toEqual(['set a/1', 'clear a.']);
    respond();
    await after(10, calls);
    expect(requests(cluster).slice(2)).toEqual(['get a/1', 'clear a/', 'clear a/2']);
  });

  it('holds up the later calls under its prefix, but its next page does not', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    const respond = holdNext(cluster, 'DELETE /kv', page(true));
    void db.removePrefix('a/');
    const calls = Promise.all([db.set('a/1', '1'), db.count('a'), db.set('b', '1')]);
    await after(100, calls);
    expect(requests(cluster).toSorted()).toEqual(['clear a/', 'set b']);
    cluster.answer('DELETE /kv', 'silence');
    respond();
    expect(await after(10, calls)).toMatchObject([written, 0, written]);
    expect(requests(cluster).slice(2).toSorted()).toEqual(['clear a/', 'list a', 'set a/1']);
  });

  it('ends its wait at its timeout, sends nothing, and lets no later call pass', async () => {
    const { cluster, db, respond } = await withPendingWrite('a/1');
    const removal = db.removePrefix('a/', { timeoutMs: 50 });
    const later = db.removePrefix('a/');
    expect(await after(100, removal)).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
    expect(requests(cluster)).toEqual(['set a/1']);
    respond();
    expect(await after(10, later)).toEqual({ removed: 0 });
  });

  it('is still sent if the client closes while it waits', async () => {
    const { cluster, db, respond } = await withPendingWrite('a/1');
    const calls = Promise.all([db.removePrefix('a/'), db.count('a/'), db.close()]);
    await after(10, calls);
    respond();
    expect(await after(100, calls)).toEqual([{ removed: 0 }, 0, undefined]);
    expect(requests(cluster)).toEqual(['set a/1', 'clear a/', 'list a/']);
  });
});

describe.each<[string, (db: Client, prefix: string, options?: ListOptions) => Promise<unknown>]>([
  ['count', (db, prefix, options) => db.count(prefix, options)],
  ['list', (db, prefix, options) => db.list(prefix, options).next()],
])('%s', (_, read) => {
  it('waits for the earlier writes under its prefix, and holds up nothing', async () => {
    const { cluster, db, respond } = await withPendingWrite('a/1');
    const reads = Promise.all([read(db, 'a/'), read(db, 'a/'), read(db, 'b')]);
    expect(await after(10, db.set('a/2', '1'))).toMatchObject(written);
    expect(requests(cluster).toSorted()).toEqual(['list b', 'set a/1', 'set a/2']);
    cluster.answer('GET /kv', 'silence', 'silence');
    respond();
    await after(10, reads);
    expect(requests(cluster).slice(3)).toEqual(['list a/', 'list a/']);
    expect(await after(10, db.removePrefix('a/'))).toEqual({ removed: 0 });
  });

  it('does not wait for a read', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    cluster.answer('GET /kv', 'silence');
    await after(10, db.get('a/1'));
    expect(await after(10, read(db, 'a/'))).not.toBe('open');
  });

  it.each([{ consistency: 'local' }, { consistency: 'bounded' }, withoutOrder({})] as const)(
    'does not wait with the options %o',
    async (options) => {
      const { db } = await withPendingWrite('a/1');
      expect(await after(10, read(db, 'a/', options))).not.toBe('open');
    },
  );
});

it.each([
  ['one prefix', () => 'a/'],
  ['many prefixes', (at: number) => `a/${at}/`],
])('calls on %s visit each open write only a few times', async (_, prefixOf) => {
  const { db } = await withPendingWrite();
  const search = vi.spyOn(OpenTurns.prototype, 'under');
  const [length, control] = [2000, new AbortController()];
  const calls = Array.from({ length }, (_, at) => [
    db.set(`${prefixOf(at)}${at}`, '', control),
    at % 100 === 99 ? db.removePrefix(prefixOf(at), control) : db.count(prefixOf(at), control),
  ]);
  const visits = search.mock.results.reduce((sum, { value }) => sum + (value as []).length, 0);
  search.mockRestore();
  control.abort();
  await Promise.allSettled(calls.flat());
  expect(visits).toBeLessThan(20 * length);
});
