import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '../../../tools/test-kit/index.mjs';
import type { QuorateCluster } from '../clusters/quorate.js';
import type { TtlPlan } from '../plan.js';

type Client = ReturnType<typeof connect>;

const ttlMs = 1000;
const limiterPauseMs = 1050;
const leaseTtlMs = 3000;
const hourMs = 3_600_000;

export interface TtlFigures {
  readonly limited: {
    readonly users: number;
    readonly requests: number;
    readonly refused: number;
  };
  readonly calm: {
    readonly keysPerSecond: number;
    /** For each key, from its TTL after the write was sent, until a watch at the leader reports its expiry. */
    readonly lateMs: readonly number[];
  };
  readonly busy: {
    readonly openWrites: number;
    readonly rate: number;
    /** From its TTL after a lease was requested, until its lock is free. */
    readonly leaseLateMs: number;
    /** From the TTL of the last write, until no key is left. */
    readonly backlogMs: number;
  };
  readonly rewritten: {
    readonly keys: number;
    readonly pauseMs: number;
    readonly elections: number;
  };
}

/**
 * The cluster must be empty, and have a `pauseMeter`.
 * @param times multiplies the sizes of the plan
 */
export async function ttlFigures(
  cluster: QuorateCluster,
  plan: TtlPlan,
  times: number,
): Promise<TtlFigures> {
  const url = await cluster.leaderUrl();
  const db = connect(url, { discover: false, timeoutMs: 60_000 });
  try {
    return {
      // It also opens the client's session and warms up the nodes, which would otherwise count as lateness.
      limited: await limited(db, times, 2 * plan.seconds),
      calm: await calm(db, times * plan.keysPerSecond, plan.seconds),
      busy: await busy(db, url, times * plan.openWrites, plan.seconds),
      rewritten: await rewritten(db, cluster, times * plan.keys),
    };
  } finally {
    await db.close();
  }
}

/** Each user may send one request in a TTL, and pauses a little longer than that. */
async function limited(db: Client, users: number, requestsEach: number) {
  let refused = 0;
  const user = async (_: unknown, n: number) => {
    await sleep((n * ttlMs) / users);
    for (let i = 0; i < requestsEach; i++) {
      if ((await db.increment(`limited/${n}`, { ttlMs })) > 1) refused++;
      await sleep(limiterPauseMs);
    }
  };
  await Promise.all(Array.from({ length: users }, user));
  return { users, requests: users * requestsEach, refused };
}

async function calm(db: Client, keysPerSecond: number, seconds: number) {
  const count = keysPerSecond * seconds;
  const dueAt = new Map<string, number>();
  const lateMs: number[] = [];
  const write = async () => {
    for (let i = 0; i < count; i++) {
      dueAt.set(`calm/${i}`, performance.now() + ttlMs);
      await Promise.all([db.set(`calm/${i}`, 'x', { ttlMs }), sleep(1000 / keysPerSecond)]);
    }
  };
  const watch = async () => {
    for await (const event of db.watch({ prefix: 'calm/' })) {
      for (const change of event.type === 'change' ? event.changes : []) {
        if (change.type !== 'expire') continue;
        lateMs.push(performance.now() - (dueAt.get(change.key) ?? NaN));
      }
      if (lateMs.length === count) return;
    }
  };
  await Promise.all([watch(), write()]);
  return { keysPerSecond, lateMs };
}

async function busy(db: Client, url: string, openWrites: number, seconds: number) {
  const startedAt = performance.now();
  const done = new AbortController();
  let written = 0;
  const write = async () => {
    while (!done.signal.aborted) await db.set(`busy/${written++}`, 'x', { ttlMs });
  };
  const [leaseLateMs] = await Promise.all([
    sleep(2000 * seconds)
      .then(() => latenessOfLease(url))
      .finally(() => done.abort()),
    ...Array.from({ length: openWrites }, write),
  ]);
  const endedAt = performance.now();
  await until('all keys to expire', async () => (await db.status()).keys === 0, {
    withinMs: 300_000,
  });
  const backlogMs = performance.now() - endedAt - ttlMs;
  return { openWrites, rate: (1000 * written) / (endedAt - startedAt), leaseLateMs, backlogMs };
}

/** Takes a lock like a holder that dies at once. A client would renew the lease. */
async function latenessOfLease(url: string): Promise<number> {
  const dueAt = performance.now() + leaseTtlMs;
  const { id } = (await post(`${url}/leases?ttlMs=${leaseTtlMs}`)) as { id: number };
  await post(`${url}/locks/job?lease=${id}`);
  const observer = connect(url, { discover: false });
  try {
    await until('the lock to be free', async () => (await observer.holder('job')) === null, {
      withinMs: 300_000,
    });
    return performance.now() - dueAt;
  } finally {
    await observer.close();
  }
}

/** Writes all keys, writes all but one in a thousand again, as in a cache, and takes a snapshot. */
async function rewritten(db: Client, cluster: QuorateCluster, keys: number) {
  const { term } = await cluster.leaderStatus();
  await cluster.longestPause();
  let next = 0;
  const write = async () => {
    while (next < 2.1 * keys) {
      const n = next++;
      if (n < keys || n % 1000 !== 0) await db.set(`cached/${n % keys}`, 'x', { ttlMs: hourMs });
    }
  };
  await Promise.all(Array.from({ length: 2000 }, write));
  await post(`${await cluster.leaderUrl()}/snapshot`);
  const pauseMs = await cluster.longestPause();
  return { keys, pauseMs, elections: (await cluster.leaderStatus()).term - term };
}

async function post(url: string): Promise<unknown> {
  const response = await fetch(url, { method: 'POST' });
  if (!response.ok) throw new Error(`POST ${url}: ${await response.text()}`);
  return response.json();
}
