import { getEventListeners } from 'node:events';
import { maxSessionTtlMs } from '@quorate/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Client } from '../client.js';
import { after, errorBody, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';
import { Batcher } from './batcher.js';

const written = { index: 1, term: 1 };
const lost = systemError('ECONNRESET');
const failed = (status: number, code: string) =>
  Response.json({ results: [{ status, error: errorBody(code) }] });
const times = <T>(length: number, call: (i: number) => Promise<T>) =>
  Promise.all(Array.from({ length }, (_, i) => call(i)));
const sizes = (cluster: FakeCluster) =>
  cluster.to('POST /batch').map(({ operations }) => operations.length);
const numbers = (cluster: FakeCluster) =>
  cluster
    .to('POST /batch')
    .flatMap(({ operations }) => operations.map((one) => ('session' in one ? one.session : null)));

describe('calls at the same time', () => {
  it('travel in one request, without a delay, and each gets its own result', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    const calls = Promise.all([db.get('a'), db.set('b', '1'), db.get('c'), db.remove('d')]);
    expect(await after(0, calls)).toEqual(['a', written, 'c', { ...written, existed: true }]);
    expect(sizes(cluster)).toEqual([4]);
  });

  it.each([
    [503, 'older-member'],
    [409, 'limit-reached'],
  ])(
    'include a read that succeeds although a session is refused with %i %s',
    async (status, code) => {
      const cluster = new FakeCluster();
      cluster.intercept = ({ route }) =>
        route === 'POST /sessions' ? refusal(status, code) : undefined;
      const db = cluster.connect();
      expect(await after(100, Promise.allSettled([db.set('a', '1'), db.get('b')]))).toMatchObject([
        { reason: { code, outcome: 'not-applied' } },
        { value: 'b' },
      ]);
    },
  );

  it('are split by their number and by their size', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(
      0,
      times(5002, () => db.get('a')),
    );
    await after(
      0,
      times(3, () => db.set('a', 'x'.repeat(100_000))),
    );
    expect(sizes(cluster)).toEqual([1000, 1000, 1000, 1000, 1000, 2, 2, 1]);
  });

  it('do not make a local read wait for writes without a quorum', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /sessions', 'silence');
    const db = cluster.connect();
    const first = Promise.race([db.set('a', '1'), db.get('b', { consistency: 'local' })]);
    expect(await after(0, first)).toBe('b');
    expect(cluster.to('GET /kv')).toMatchObject([
      { node: 'n1', query: '?key=b&consistency=local' },
    ]);
  });

  it('travel with their own consistency', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    const calls = times(4, (i) => db.get('a', i % 2 === 0 ? { consistency: 'bounded' } : {}));
    await after(0, calls);
    expect(cluster.to('POST /batch').map(({ query }) => query)).toEqual([
      '?consistency=bounded',
      '',
    ]);
  });

  it('are sent again at once if the answer had no room for them, and after a pause if it had none for any', async () => {
    const cluster = new FakeCluster();
    const noRoom = { status: 413, error: errorBody('answer-too-large', { retryable: true }) };
    const done = { ...written, succeeded: true, results: [] };
    cluster.answer(
      'POST /batch',
      Response.json({ results: [done, noRoom, noRoom] }),
      Response.json({ results: [noRoom, noRoom] }),
    );
    const db = cluster.connect();
    const calls = times(3, () => db.txn({ then: [{ type: 'remove', key: 'a' }] }));
    expect(await after(0, calls)).toBe('open');
    expect(sizes(cluster)).toEqual([3, 2]);
    expect(await after(1000, calls)).toEqual([done, done, done]);
  });

  it('report a timeout if their time ends while they wait for room in an answer', async () => {
    const cluster = new FakeCluster();
    const noRoom = { status: 413, error: errorBody('answer-too-large', { retryable: true }) };
    cluster.answer('POST /batch', Response.json({ results: [written, noRoom] }), 'silence');
    const db = cluster.connect();
    const calls = Promise.all([db.set('a', '1'), db.get('b', { timeoutMs: 100 })]);
    expect(await after(100, calls)).toMatchObject({ code: 'timeout', outcome: 'not-applied' });
  });

  it('are sent again together if one had no room and an earlier one is in doubt', async () => {
    const cluster = new FakeCluster();
    const results = [
      written,
      { status: 504, error: errorBody('deadline', { outcome: 'unknown', retryable: true }) },
      { status: 413, error: errorBody('answer-too-large', { retryable: true }) },
    ];
    cluster.answer('POST /batch', Response.json({ results }));
    const db = cluster.connect();
    const remove = { type: 'remove', key: 'a' } as const;
    await after(
      1000,
      Promise.all([db.set('a', '1'), db.set('b', '1'), db.txn({ then: [remove] })]),
    );
    expect(sizes(cluster)).toEqual([3, 2]);
  });

  it('need no session and are sent again if they are transactions that only read', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', lost);
    const call = cluster.connect().txn({ then: [{ type: 'get', key: 'a' }] });
    expect(await after(1000, call)).toMatchObject({ succeeded: true });
    expect(numbers(cluster)).toEqual([null, null]);
  });

  it('put one listener on a signal that they share, and remove it', async () => {
    const db = new FakeCluster().connect();
    const { signal } = new AbortController();
    const calls = times(20, () => db.get('a', { signal }));
    expect(getEventListeners(signal, 'abort')).toHaveLength(1);
    await after(0, calls);
    expect(getEventListeners(signal, 'abort')).toHaveLength(0);
  });
});

describe('a write', () => {
  it('keeps its session and number when its answer is lost', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', lost, new Response('', { status: 502 }));
    expect(await after(100, cluster.connect().set('a', '1'))).toEqual(written);
    expect(numbers(cluster)).toEqual(Array(3).fill({ id: 1, sequence: 1 }));
  });

  it('gets a new session if the old one had expired before its first attempt', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', failed(409, 'session-expired'));
    expect(await after(0, cluster.connect().set('a', '1'))).toEqual(written);
    expect(numbers(cluster)).toMatchObject([{ id: 1 }, { id: 2 }]);
  });

  it.each([
    [409, 'session-expired', 'unknown'],
    [403, 'needs-writer', 'unknown'],
    [412, 'condition-failed', 'not-applied'],
    [409, 'lock-lost', 'not-applied'],
  ])('that gets %i %s after a lost answer has the outcome %s', async (status, code, outcome) => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', lost, failed(status, code));
    expect(await after(100, cluster.connect().set('a', '1'))).toMatchObject({ code, outcome });
    expect(sizes(cluster)).toEqual([1, 1]);
  });

  it('succeeds after the process was blocked for longer than its session and its connection last', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(0, db.set('a', '1'));
    // Unlike `after`, this runs no timer.
    vi.setSystemTime(Date.now() + 90_000);
    const answers = [lost];
    cluster.intercept = ({ operations: [write] }) => {
      if (write?.type !== 'set') return undefined;
      const isExpired = write.session?.id === 1;
      return answers.pop() ?? (isExpired ? failed(409, 'session-expired') : undefined);
    };
    expect(await after(1000, db.set('a', '2'))).toEqual(written);
    expect(numbers(cluster).slice(1)).toEqual(Array(2).fill({ id: 2, sequence: 1 }));
  });

  it('still has a session after a proxy has refused the size of another', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', new Response('', { status: 413 }), lost);
    const db = cluster.connect('http://n2', { discover: false });
    expect(await after(100, db.set('large', '1'))).toEqual(written);
    expect(await after(100, db.set('small', '1'))).toEqual(written);
    expect(cluster.to('PUT /kv')).toMatchObject([{ query: '?key=large' }]);
  });

  it('keeps its number when a proxy refuses the size of its batch', async () => {
    const cluster = new FakeCluster();
    const tooLarge = () => new Response('', { status: 413 });
    const error = errorBody('deadline', { outcome: 'unknown', retryable: true });
    const inDoubt = Response.json({ results: [{ status: 504, error }] });
    cluster.answer('POST /batch', tooLarge(), inDoubt, tooLarge());
    const db = cluster.connect('http://n2', { discover: false });
    const calls = Promise.all([db.set('a', '1'), db.set('b', '1')]);
    expect(await after(1000, calls)).toEqual([written, written]);
    expect(sizes(cluster)).toEqual([2, 1, 2, 1, 1]);
    expect(numbers(cluster).map((number) => number?.sequence)).toEqual([1, 2, 1, 1, 2, 1, 2]);
  });

  it('is sent only once if the cluster has no room for a session', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) =>
      ({ 'POST /sessions': refusal(429, 'overloaded'), 'POST /batch': lost })[route];
    expect(await after(100, cluster.connect().set('a', '1'))).toMatchObject({ outcome: 'unknown' });
    expect(numbers(cluster)).toEqual([null]);
  });

  it.each([
    ['POST /sessions', 'not-applied'],
    ['POST /batch', 'unknown'],
  ])('that ends during %s has the outcome %s', async (route, outcome) => {
    const cluster = new FakeCluster();
    cluster.answer(route, 'silence');
    const db = cluster.connect();
    const control = new AbortController();
    const aborted = db.set('a', '1', { signal: control.signal });
    expect(await after(100, db.set('b', '1', { timeoutMs: 100 }))).toMatchObject({
      code: 'timeout',
      outcome,
    });
    control.abort();
    expect(await after(0, aborted)).toMatchObject({ code: 'aborted', outcome });
  });

  it('is not sent if it is aborted before its batch leaves', async () => {
    const cluster = new FakeCluster();
    const control = new AbortController();
    const call = cluster.connect().set('a', '1', { signal: control.signal });
    control.abort();
    expect(await after(100, call)).toMatchObject({ code: 'aborted', outcome: 'not-applied' });
    expect(sizes(cluster)).toEqual([]);
  });
});

describe('sessions', () => {
  it('take 128 writes of a batch each, are used again, and are closed when idle', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(
      3000,
      times(129, () => db.set('a', '1')),
    );
    await after(3000, db.set('a', '1'));
    expect(numbers(cluster).slice(-3)).toEqual([
      { id: 1, sequence: 128 },
      { id: 2, sequence: 1 },
      { id: 2, sequence: 2 },
    ]);
    expect(cluster.to('DELETE /sessions/1')).toHaveLength(1);
    expect(cluster.to('DELETE /sessions/2')).toHaveLength(0);
    await vi.advanceTimersByTimeAsync(3000);
    expect(cluster.to('DELETE /sessions/2')).toHaveLength(1);
  });

  it.each([
    [1, 5000],
    [300, 5000],
    [1, 50 * 60_000],
  ])('let a write take one commit after %i writes and a pause of %i ms', async (count, pauseMs) => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(
      pauseMs,
      times(count, () => db.set('a', '1')),
    );
    cluster.received.length = 0;
    for (let i = 0; i < 2; i++) await after(pauseMs, db.set('a', '1'));
    const changes = cluster.received.filter(({ route }) => route !== 'GET /status');
    expect(changes.map(({ route }) => route)).toEqual(['POST /batch', 'POST /batch']);
  });

  it('serve a write while their successor is being opened', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(0, db.set('a', '1'));
    cluster.answer('POST /sessions', 'silence');
    await vi.advanceTimersByTimeAsync(5000);
    expect(await after(0, db.set('a', '2'))).toEqual(written);
    expect(numbers(cluster).at(-1)).toEqual({ id: 1, sequence: 2 });
  });

  it('get no successor if they were never used, so an idle client falls silent', async () => {
    const cluster = new FakeCluster();
    await after(2 * maxSessionTtlMs, cluster.connect().set('a', '1'));
    expect(cluster.to('POST /sessions')).toHaveLength(2);
    expect(cluster.to('DELETE /sessions/2')).toHaveLength(1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('are closed with the client even while they are being opened', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(0, db.set('a', '1'));
    vi.advanceTimersByTime(5000);
    await after(0, db.close());
    expect(cluster.to('DELETE /sessions/1')).toHaveLength(1);
    expect(cluster.to('DELETE /sessions/2')).toHaveLength(1);
  });

  it.each<[string, (db: Client) => Promise<unknown>]>([
    ['many writes', (db) => times(9, () => db.set('a', '1'))],
    [
      'a transaction that reads',
      (db) => db.txn({ then: [{ type: 'remove', key: 'a' }], else: [{ type: 'get', key: 'a' }] }),
    ],
  ])('are not kept after %s, so that the cluster drops the results', async (_, write) => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(6000, db.set('a', '1'));
    await after(60_000, write(db));
    expect(cluster.to('DELETE /sessions/2')).toHaveLength(1);
    expect(cluster.to('DELETE /sessions/3')).toHaveLength(0);
  });

  it('have a long time to live only one at a time', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(6000, db.set('a', '1'));
    await after(
      0,
      times(300, () => db.set('a', '1')),
    );
    expect(cluster.to('POST /sessions').map(({ query }) => query !== '')).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  it('are not kept if the node shortens their time to live', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    await after(0, db.set('a', '1'));
    cluster.answer('POST /sessions', Response.json({ id: 99, ttlMs: 30_000 }));
    await vi.advanceTimersByTimeAsync(10_000);
    expect(cluster.to('DELETE /sessions/99')).toHaveLength(1);
  });

  it('are not shared by batches in flight, because the later one would end the numbers of the earlier', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', 'silence');
    const db = cluster.connect();
    await after(0, db.set('a', '1'));
    await after(0, db.set('b', '1'));
    expect(numbers(cluster)).toMatchObject([{ id: 1 }, { id: 2 }]);
  });

  it('are closed with the client, after its open writes', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    expect(await after(0, Promise.all([db.set('a', '1'), db.close()]))).toEqual([
      written,
      undefined,
    ]);
    expect(cluster.received.at(-1)?.route).toBe('DELETE /sessions/1');
    expect(await after(0, db.get('a'))).toMatchObject({ code: 'closed' });
  });
});

describe('a write whose batch is too large for a proxy', () => {
  const tooLarge = () => new Response('<html>', { status: 413 });

  it('is sent singly, and not repeated if that response is lost', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) => ({ 'POST /batch': tooLarge(), 'PUT /kv': lost })[route];
    expect(await after(100, cluster.connect().set('a', '1'))).toMatchObject({ outcome: 'unknown' });
    expect(cluster.to('PUT /kv')).toMatchObject([{ query: '?key=a' }]);
  });

  it('is never sent singly if an earlier attempt may have been applied', async () => {
    const cluster = new FakeCluster();
    cluster.answer('POST /batch', lost, tooLarge(), tooLarge(), tooLarge());
    expect(await after(1000, cluster.connect().set('a', '1', { timeoutMs: 1000 }))).toMatchObject({
      outcome: 'unknown',
    });
    expect(cluster.to('PUT /kv')).toEqual([]);
  });
});

it('a write that reaches the batcher several times is numbered and sent once', async () => {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  const send = Reflect.get(Batcher.prototype, 'send');
  const spy = vi.spyOn(Batcher.prototype, 'send').mockImplementation(function (
    this: Batcher,
    call,
  ) {
    // Each copy is in a batch of its own, while the first waits for its session.
    for (let copy = 0; copy < 3; copy++) send.call(this, call);
  });
  onTestFinished(() => spy.mockRestore());
  expect(await after(100, db.set('a', 'x'.repeat(200_000)))).toEqual(written);
  expect(numbers(cluster)).toEqual([{ id: 1, sequence: 1 }]);
});
