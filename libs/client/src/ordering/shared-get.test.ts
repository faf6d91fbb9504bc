import { expect, it } from 'vitest';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';
import { requests, withPendingWrite } from '../test/pending-write.js';

const times = <T>(length: number, call: () => T) => Array.from({ length }, call);

it('the gets between two writes share one place in the log, and each gets its own bytes', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  void db.set('a', '1');
  const reads = Promise.all(times(100, () => db.getBytes('a')));
  await after(10, db.remove('a'));
  expect(requests(cluster)).toEqual(['set a, (get a), remove a']);
  const [first, ...others] = await reads;
  first?.fill(0);
  expect(others).toEqual(times(99, () => Uint8Array.of(97)));
});

it('a get that begins after a request was sent does not share it', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  const early = Promise.all([db.get('a'), db.get('a')]);
  cluster.answer('GET /kv', 'silence');
  respond();
  expect(await after(10, early)).toBe('open');
  expect(await after(10, db.get('a'))).toBe('a');
  expect(requests(cluster)).toEqual(['set a', 'get a', 'get a']);
});

it('gets share a request only with the same consistency, and without minIndex', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  const options = [{}, { consistency: 'lease' }, { minIndex: 1 }] as const;
  const reads = Promise.all([...options, ...options].map((each) => db.get('a', each)));
  respond();
  await after(10, reads);
  expect(requests(cluster).toSorted()).toEqual(['get a', 'get a', 'get a, get a', 'set a']);
});

it('gets on both sides of removePrefix do not share a request', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  const calls = Promise.all([db.get('a'), db.removePrefix('a'), db.get('a')]);
  respond();
  await after(10, calls);
  expect(requests(cluster)).toEqual(['set a', 'get a', 'clear a', 'get a']);
});

it.each(['waits', 'is sent'])(
  "one caller's abort or timeout ends no other while their request %s",
  async (when) => {
    const { cluster, db, respond } = await withPendingWrite();
    const control = new AbortController();
    const ended = Promise.allSettled([
      db.get('a', { signal: control.signal }),
      db.get('a', { timeoutMs: 50 }),
    ]);
    const last = db.get('a');
    void db.remove('a');
    const headers = { 'quorate-index': '1', 'quorate-created-index': '1', 'quorate-version': '1' };
    const { promise, resolve } = Promise.withResolvers<Response>();
    cluster.answer('GET /kv', promise);
    if (when === 'is sent') respond();
    await after(10, last);
    control.abort();
    expect(await after(50, ended)).toMatchObject([
      { reason: { code: 'aborted' } },
      { reason: { code: 'timeout' } },
    ]);
    expect(requests(cluster)).not.toContain('remove a');
    respond();
    resolve(new Response('a', { headers }));
    expect(await after(10, last)).toBe('a');
    expect(requests(cluster)).toEqual(['set a', 'get a', 'remove a']);
  },
);

it('a shared request holds up no write once all its callers have ended', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  const reads = Promise.allSettled(times(2, () => db.get('a', { timeoutMs: 50 })));
  const removal = db.remove('a');
  cluster.answer('GET /kv', 'silence');
  respond();
  await after(60, reads);
  expect(await after(0, removal)).toMatchObject({ existed: true });
});

it('each caller gets the error of a shared request', async () => {
  const { cluster, db, respond } = await withPendingWrite();
  const reads = Promise.allSettled(times(2, () => db.get('a')));
  cluster.answer('GET /kv', refusal(400, 'invalid-request'));
  respond();
  expect(await after(10, reads)).toMatchObject(
    times(2, () => ({ reason: { code: 'invalid-request' } })),
  );
});
