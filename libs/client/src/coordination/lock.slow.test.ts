import { describe, expect, it, vi } from 'vitest';
import {
  later,
  pass,
  pauseProcess,
  suspendMachine,
  untilAborted,
} from '../test/coordination-helpers.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';
import type { Lease } from './lease.js';

const lost = systemError('ECONNRESET');
const lockLost = { code: 'lock-lost', outcome: 'unknown' };
const done = () => 'done';

function connected({ recordsEvictions = true } = {}) {
  const cluster = new FakeCluster();
  cluster.locks.recordsEvictions = recordsEvictions;
  return { cluster, db: cluster.connect() };
}

/** The cluster applies the next release, but its answer does not arrive. */
function loseAnswerOfRelease(cluster: FakeCluster, afterwards?: () => void): void {
  cluster.intercept = (request) => {
    if (!request.route.startsWith('DELETE /locks')) return undefined;
    if (Array.isArray(cluster.locks.answer(request))) return undefined;
    cluster.intercept = () => undefined;
    afterwards?.();
    return lost;
  };
}

describe('a lock', () => {
  it('takes two requests for each further turn, and leaves no lease or timer', async () => {
    const { cluster, db } = connected();
    for (let i = 0; i < 2; i++) expect(await after(0, db.lock('a', done))).toBe('done');
    await pass(200);
    const turn = ['POST /locks', 'DELETE /locks'];
    expect(
      cluster.received.map(({ route }) => route).filter((route) => route !== 'GET /status'),
    ).toEqual(['POST /leases', ...turn, ...turn, 'DELETE /leases/1']);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('waits beyond the time limit of a call with one request number, and without a flood of probes', async () => {
    const { cluster, db } = connected();
    cluster.answer('POST /locks', later(10_000, refusal(409, 'lock-waiting')), lost, 'silence');
    expect(await after(27_000, db.lock('a', done))).toBe('done');
    expect(cluster.to('POST /locks').map(({ query }) => query)).toEqual(
      Array(4).fill('?name=a&lease=1&request=1&waitMs=10000'),
    );
    expect(cluster.to('GET /status').length).toBeLessThan(60);
  });

  it('keeps its place through errors of a proxy', async () => {
    const { cluster, db } = connected();
    cluster.intercept = ({ route }) =>
      route === 'POST /locks' ? new Response('', { status: 404 }) : undefined;
    const call = db.lock('a', done);
    expect(await after(35_000, call)).toBe('open');
    cluster.intercept = () => undefined;
    expect(await after(3000, call)).toBe('done');
    expect(cluster.to('DELETE /locks')).toMatchObject([{ query: '?name=a&lease=1&request=1' }]);
  });

  it.each(['POST /leases', 'POST /locks'])(
    'outlasts a store that refuses %s for two seconds, and reports one that stays full',
    async (full) => {
      const { cluster, db } = connected();
      const refuse: FakeCluster['intercept'] = ({ route }) =>
        route === full ? refusal(507, 'quota-exceeded') : undefined;
      cluster.intercept = refuse;
      expect(await after(17_000, db.lock('a', done))).toMatchObject({ code: 'quota-exceeded' });
      const call = db.lock('a', done);
      await pass(2000);
      cluster.intercept = () => undefined;
      expect(await after(1300, call)).toBe('done');
    },
  );

  it('is acquired, held and released through a rotation of the token', async () => {
    const cluster = new FakeCluster();
    let [accepted, known] = ['t', 't'];
    cluster.intercept = ({ init }) =>
      new Headers(init.headers).get('authorization') === `Bearer ${accepted}`
        ? undefined
        : refusal(401, 'unauthorized');
    /** The client learns of the new token three seconds after the nodes. */
    const rotate = () => {
      accepted += 't';
      setTimeout(() => (known = accepted), 3000);
    };
    const db = cluster.connect(undefined, { token: () => known });
    await after(0, db.lock('first', done));
    rotate();
    const call = db.lock('a', async () => {
      await later(5000, null);
      rotate();
      await later(15_000, null);
      rotate();
      return 'done';
    });
    expect(await after(40_000, call)).toBe('done');
  });

  it('takes a new number if the cluster has already ended its own', async () => {
    const { cluster, db } = connected();
    cluster.answer('POST /locks', refusal(409, 'request-ended'));
    expect(await after(20, db.lock('a', done, { waitMs: 0 }))).toBe('done');
    expect(cluster.to('DELETE /locks')).toMatchObject([{ query: '?name=a&lease=1&request=2' }]);
  });

  it('starts no work for a grant that arrives after a pause beyond the TTL', async () => {
    const { cluster, db } = connected();
    cluster.intercept = (request) =>
      request.route === 'POST /locks'
        ? later(10, Response.json(cluster.locks.answer(request)))
        : undefined;
    const work = vi.fn();
    const call = db.lock('a', work);
    await pass(5);
    pauseProcess(10_000);
    expect(await after(10, call)).toMatchObject({ code: 'lease-lost', outcome: 'not-applied' });
    expect(work).not.toHaveBeenCalled();
  });

  it.each([
    ['the work has blocked the process', pauseProcess],
    ['the machine was suspended', suspendMachine],
  ])('is reported as lost if %s beyond the TTL', async (_how, stop) => {
    expect(
      await after(
        0,
        connected().db.lock('a', () => stop(10_000)),
      ),
    ).toMatchObject(lockLost);
  });

  it.each(['its signal aborts', 'the client closes'])(
    'is kept until the work has stopped when %s',
    async (event) => {
      const { cluster, db } = connected();
      const control = new AbortController();
      const call = db.lock('a', (lock) => untilAborted(lock).then(() => later(500, null)), {
        signal: control.signal,
      });
      await pass(10);
      if (event === 'its signal aborts') control.abort();
      else void db.close();
      await after(400, call);
      expect(cluster.locks.holders).toHaveLength(1);
      await pass(200);
      expect(cluster.locks.holders).toEqual([]);
    },
  );

  it('does not report a loss to the signal of its work when it is released', async () => {
    const locked = connected().db.lock('a', ({ signal }) => signal);
    expect(await after(1000, locked)).toMatchObject({ aborted: true, reason: { code: 'aborted' } });
  });

  it('succeeds although the client closes during its release', async () => {
    const { cluster, db } = connected();
    cluster.answer('DELETE /locks', lost, lost, lost, lost);
    const call = db.lock('a', done);
    await pass(1);
    void db.close();
    expect(await after(2000, call)).toBe('done');
    expect(cluster.locks.leases.size).toBe(0);
  });

  it('whose wait is aborted during an outage leaves no timer after close()', async () => {
    const { cluster, db } = connected();
    const control = new AbortController();
    cluster.answer('POST /locks', 'silence');
    const call = db.lock('a', done, { signal: control.signal });
    await after(100, call);
    cluster.intercept = () => 'silence';
    control.abort();
    await pass(100);
    expect(await after(2100, db.close())).toBeUndefined();
    expect(await after(200, call)).toMatchObject({ code: 'aborted' });
    expect(vi.getTimerCount()).toBe(0);
  });

  it('whose release is not confirmed in time does not succeed, and is released later', async () => {
    const { cluster, db } = connected();
    const lease = (await after(0, db.lease())) as Lease;
    cluster.answer('DELETE /locks', 'silence', 'silence');
    expect(await after(100, db.lock('a', done, { lease, timeoutMs: 100 }))).toMatchObject({
      ...lockLost,
      message: expect.stringContaining('may have been lost') as string,
    });
    await pass(20_000);
    expect(cluster.locks.holders).toEqual([]);
    expect(lease.signal.aborted).toBe(false);
  });

  it('does not succeed if its lease ends between two attempts of its release', async () => {
    const { cluster, db } = connected();
    loseAnswerOfRelease(cluster, () => cluster.locks.leases.clear());
    expect(await after(1000, db.lock('a', done))).toMatchObject(lockLost);
  });

  it('is reported as lost if another program has released it', async () => {
    const { cluster, db } = connected();
    expect(
      await after(
        0,
        db.lock('a', () => cluster.locks.holders.pop()),
      ),
    ).toMatchObject(lockLost);
  });
});

describe.each([
  ['with', true],
  ['without', false],
])('a lock in a cluster %s the feature evictions', (_, recordsEvictions) => {
  it('succeeds although the answer of its release is lost', async () => {
    const { cluster, db } = connected({ recordsEvictions });
    loseAnswerOfRelease(cluster);
    expect(await after(1000, db.lock('a', done))).toBe('done');
  });

  it.each(['arrives', 'is lost'])(
    'is reported as lost after an eviction just before its release, whose answer %s',
    async (fate) => {
      const { cluster, db } = connected({ recordsEvictions });
      if (fate === 'is lost') loseAnswerOfRelease(cluster);
      expect(
        await after(
          1000,
          db.lock('a', () => cluster.locks.evict('a')),
        ),
      ).toMatchObject(lockLost);
    },
  );

  it('is not affected by an earlier eviction of another lock on its lease', async () => {
    const { cluster, db } = connected({ recordsEvictions });
    const [kept, taken] = [db.lock('a', () => later(5000, 'done')), db.lock('b', untilAborted)];
    await pass(100);
    cluster.locks.evict('b');
    expect(await after(2500, taken)).toMatchObject(lockLost);
    loseAnswerOfRelease(cluster);
    expect(await after(3000, kept)).toBe('done');
  });

  it('aborts its work at the next renewal after an operator has passed it to a call of the same client', async () => {
    const { cluster, db } = connected({ recordsEvictions });
    const [first, second] = [db.lock('a', untilAborted), db.lock('a', untilAborted)];
    await pass(100);
    cluster.locks.evict('a');
    expect(await after(2500, first)).toMatchObject(lockLost);
    expect(await after(10_000, second)).toBe('open');
  });
});

describe('the locks of one client', () => {
  async function requestsWhileHolding(count: number): Promise<number> {
    const { cluster, db } = connected();
    const ended = vi.fn();
    for (let i = 0; i < count; i++) db.lock(`job/${i}`, untilAborted).then(ended, ended);
    await pass(100);
    expect(cluster.locks.holders).toHaveLength(count);
    cluster.received.length = 0;
    await pass(30_000);
    expect(ended).not.toHaveBeenCalled();
    const requests = cluster.received.length;
    cluster.locks.evict(`job/${count - 1}`);
    await pass(2500);
    expect(ended.mock.calls).toMatchObject([[lockLost]]);
    vi.clearAllTimers();
    return requests;
  }

  it('need no more requests when they are 1100 than when they are one', async () => {
    expect(await requestsWhileHolding(1100)).toBe(await requestsWhileHolding(1));
  });

  it('for one name wait in the client beyond 100, in order, each with its own limits', async () => {
    const { cluster, db } = connected();
    const started: number[] = [];
    const work = (n: number) => () => later(1000, started.push(n));
    const numbers = Array.from({ length: 250 }, (_, n) => n);
    const all = Promise.all(numbers.map((n) => db.lock('hot', work(n))));
    const signal = AbortSignal.abort();
    const ends = [db.lock('hot', done, { waitMs: 50 }), db.lock('hot', done, { signal })];
    expect(await after(500, Promise.allSettled(ends))).toMatchObject([
      { reason: { code: 'lock-held' } },
      { reason: { code: 'aborted' } },
    ]);
    expect(cluster.to('POST /locks')).toHaveLength(100);
    await after(3000, all);
    expect(started).toEqual(numbers);
  });

  it('start 64 at a time and in order, and one that is aborted does not wait for its turn', async () => {
    const { cluster, db } = connected();
    cluster.intercept = ({ route }) => (route === 'POST /locks' ? 'silence' : undefined);
    const names = Array.from({ length: 100 }, (_, i) => String(i));
    for (const name of names) void db.lock(name, done);
    const control = new AbortController();
    const last = db.lock('last', done, { signal: control.signal });
    const asked = () =>
      cluster.to('POST /locks').map(({ query }) => new URLSearchParams(query).get('name'));
    await pass(100);
    control.abort();
    expect(await after(0, last)).toMatchObject({ code: 'aborted' });
    expect(asked()).toEqual(names.slice(0, 64));
    await pass(200);
    expect(asked()).toEqual(names);
  });

  it('wait for their lease each with its own signal and time limit', async () => {
    const { cluster, db } = connected();
    cluster.answer('POST /leases', 'silence', 'silence');
    const control = new AbortController();
    const calls = Promise.allSettled([
      db.lock('a', done, { signal: control.signal }),
      db.lock('b', done, { timeoutMs: 200 }),
      db.lock('c', done, { timeoutMs: 50 }),
      db.lock('d', done),
    ]);
    await pass(100);
    control.abort();
    expect(await after(200, calls)).toMatchObject([
      { reason: { code: 'aborted' } },
      { reason: { code: 'timeout' } },
      { reason: { code: 'timeout' } },
      { value: 'done' },
    ]);
  });

  it('share the refusal of their lease', async () => {
    const { cluster, db } = connected();
    cluster.answer('POST /leases', refusal(403, 'needs-writer'));
    const calls = Promise.allSettled([db.lock('a', done), db.lock('b', done)]);
    expect(await after(0, calls)).toMatchObject(
      Array(2).fill({ reason: { code: 'needs-writer' } }),
    );
  });

  it('keep their lease until the last work has stopped, also after its loss', async () => {
    const { cluster, db } = connected();
    const slow = db.lock('a', (lock) => untilAborted(lock).then(() => later(500, null)));
    const quick = db.lock('b', untilAborted);
    await pass(10);
    suspendMachine(9000);
    expect(await after(400, quick)).toMatchObject(lockLost);
    expect(cluster.locks.leases.size).toBe(1);
    expect(await after(400, slow)).toMatchObject(lockLost);
    expect(cluster.locks.leases.size).toBe(0);
  });
});

describe('the name of a lock', () => {
  const name = 'crawl/https://example.com/a';

  it('is never part of a path', async () => {
    const { cluster, db } = connected();
    expect(
      await after(
        0,
        db.lock(name, () => db.holder(name)),
      ),
    ).toMatchObject({ name });
    expect(cluster.received.filter(({ route }) => route.includes('crawl'))).toEqual([]);
  });
});
