import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { directNetwork } from '../clusters/network.js';
import { pauseMeter, QuorateCluster } from '../clusters/quorate.js';
import { type Row, type Run, whole } from '../part.js';
import { median } from '../stats.js';

type Client = ReturnType<typeof connect>;

const maxCalmLateMs = 30;
const maxBusyLateMs = 1000;
const maxPauseMs = 100;
const ttlMs = 1000;
const limiterPauseMs = 1050;
const leaseTtlMs = 3000;
const hourMs = 3_600_000;

/** Measures keys with a TTL at a usual size, and at ten times that size. */
export async function ttl({ dir, quick, progress }: Run): Promise<Row[]> {
  const [openWrites, keys, seconds] = quick ? [20, 1000, 1] : [400, 100_000, 5];
  const rows: Row[] = [];
  for (const times of [1, 10]) {
    progress(`keys with a TTL, at ${times} times the usual size`);
    await using cluster = await QuorateCluster.start(dir, directNetwork, {
      nodeOptions: pauseMeter,
    });
    const url = await cluster.leaderUrl();
    await using db = connect(url, { discover: false, timeoutMs: 60_000 });
    rows.push(
      // This also opens the client's session and warms up the nodes, which would otherwise count as lateness.
      await limited(db, times, 2 * seconds),
      await calm(db, times * 10, seconds),
      await busy(db, url, times * openWrites, seconds),
      await rewritten(db, cluster, times * keys),
    );
  }
  return rows;
}

/** Each user may send one request in a TTL, and pauses a little longer than the TTL. */
async function limited(db: Client, users: number, requestsEach: number): Promise<Row> {
  let refused = 0;
  const user = async (_: unknown, n: number) => {
    await sleep((n * ttlMs) / users);
    for (let i = 0; i < requestsEach; i++) {
      if ((await db.increment(`limited/${n}`, { ttlMs })) > 1) refused++;
      await sleep(limiterPauseMs);
    }
  };
  await Promise.all(Array.from({ length: users }, user));
  return {
    name: `a limit of one request a second, pauses of 1.05 s; users: ${users}`,
    value: `${refused} of ${users * requestsEach} refused`,
    target: { text: 'none refused', passed: refused === 0 },
  };
}

/** A key is late from one TTL after its write was sent, until a watch at the leader reports its expiry. */
async function calm(db: Client, keysPerSecond: number, seconds: number): Promise<Row> {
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
  const [least, most] = [Math.min(...lateMs), Math.max(...lateMs)];
  return {
    name: `lateness of ${keysPerSecond} keys a second that expire`,
    value: `${whole(least)} to ${whole(most)} ms, median ${whole(median(lateMs))} ms`,
    target: { text: `0 to ${maxCalmLateMs} ms`, passed: least >= 0 && most <= maxCalmLateMs },
  };
}

async function busy(db: Client, url: string, openWrites: number, seconds: number): Promise<Row> {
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
  const lastKeyLateMs = performance.now() - endedAt - ttlMs;
  const rate = (1000 * written) / (endedAt - startedAt);
  const passed = Math.max(leaseLateMs, lastKeyLateMs) <= maxBusyLateMs;
  return {
    name: `lateness under ${openWrites} open writes with a TTL`,
    value: `a lease ${whole(leaseLateMs)} ms, the last key ${whole(lastKeyLateMs)} ms; ${whole(rate)} writes/s`,
    target: { text: `at most ${maxBusyLateMs} ms`, passed },
  };
}

/** How long after its TTL the lock of a holder that dies at once is free. It uses no client, which would renew the lease. */
async function latenessOfLease(url: string): Promise<number> {
  const dueAt = performance.now() + leaseTtlMs;
  const { id } = (await post(`${url}/leases?ttlMs=${leaseTtlMs}`)) as { id: number };
  await post(`${url}/locks/job?lease=${id}`);
  await using observer = connect(url, { discover: false });
  await until('the lock to be free', async () => (await observer.holder('job')) === null, {
    withinMs: 300_000,
  });
  return performance.now() - dueAt;
}

/** Writes all keys, writes all but one in a thousand again, as in a cache, and takes a snapshot. */
async function rewritten(db: Client, cluster: QuorateCluster, keys: number): Promise<Row> {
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
  const elections = (await cluster.leaderStatus()).term - term;
  const passed = pauseMs <= maxPauseMs && elections === 0;
  return {
    name: `${keys} keys with a TTL, written again`,
    value: `longest pause ${whole(pauseMs)} ms, ${elections} elections`,
    target: { text: `no pause above ${maxPauseMs} ms, no election`, passed },
  };
}

async function post(url: string): Promise<unknown> {
  const response = await fetch(url, { method: 'POST' });
  if (!response.ok) throw new Error(`POST ${url}: ${await response.text()}`);
  return response.json();
}
