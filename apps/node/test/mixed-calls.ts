import { setImmediate, setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { createBackend } from '@quorate/bullmq';
import type { Client } from '@quorate/client';
import { nodesOf, withoutOrder } from '@quorate/client/internals';
import { queue } from '@quorate/queue';
import { Random } from '@quorate/raft-sim/parts';
import { sessionStore } from '@quorate/stores';
import { until } from '@quorate/test-kit';
import { topic } from '@quorate/topic';
import { Queue, Worker } from 'bullmq';
import session, { type SessionData } from 'express-session';
import { expect } from 'vitest';
import type { Nodes } from '../../../libs/client/dist/routing/nodes.js';
import type { CallOrder } from '../../../libs/client/src/ordering/call-order.js';
import { watchCounts } from '../../../libs/client/src/test/order-counts.js';
import { lost, type OpenClient } from './client-kinds.js';
import { compareRandomCalls } from './random-calls.js';

/** Makes its calls without awaiting them, and checks their results. */
type Workload = (db: Client, random: Random) => Promise<void>;

const rounds = 8;
const numbers = Array.from({ length: rounds }, (_, at) => at + 1);

function pause(random: Random): Promise<unknown> | undefined {
  if (random.chance(0.7)) return undefined;
  return random.chance(0.7) ? setImmediate() : setTimeout(random.between([1, 5]));
}

/** Begins a call in each round, and awaits the calls only after the last round. */
async function unawaited<T>(random: Random, call: (round: number) => Promise<T>): Promise<T[]> {
  const results: Promise<T>[] = [];
  for (const round of numbers) {
    results.push(call(round));
    results.at(-1)?.catch(() => undefined);
    await pause(random);
  }
  return Promise.all(results);
}

const keys: Workload = async (db, random) => {
  for (let burst = 0; burst < 4; burst++) {
    const [next, paused] = [() => random.next(), () => pause(random)];
    const compared = await compareRandomCalls(db.withPrefix(`${burst}/`), 30, next, paused);
    expect(compared, compared.difference ?? compared.errors.join()).toEqual({
      difference: null,
      errors: [],
    });
  }
};

const watchedCounter: Workload = async (db, random) => {
  const { index } = await db.set('hits', '0');
  expect(await unawaited(random, () => db.increment('hits'))).toEqual(numbers);
  await db.set('hits', 'end');
  const seen: unknown[] = [];
  for await (const event of db.watch({ key: 'hits' }, { after: index })) {
    if (event.type !== 'change') continue;
    seen.push(...event.changes.map((one) => one.type === 'set' && one.entry.value));
    if (seen.at(-1) === 'end') break;
  }
  expect(seen).toEqual([...numbers.map(String), 'end']);
};

const slowUpdates: Workload = async (db, random) => {
  const addSlowly = async (count = 0) => (await db.count('sum'), await db.get('sum'), count + 1);
  const change = () => (random.chance(0.3) ? addSlowly : (count = 0) => count + 1);
  expect(await unawaited(random, () => db.update<number>('sum', change()))).toEqual(numbers);
};

const locks: Workload = async (db, random) => {
  const writes: Promise<unknown>[] = [];
  // Like the read of another client, it waits for none of this client's writes.
  const read = async () => Number(await db.get('count', withoutOrder({})));
  await unawaited(random, async (round) => {
    await using lock = await db.acquire('lock');
    const next = (await read()) + 1;
    writes.push(round % 2 ? db.setJson('count', next, lock) : db.update('count', () => next));
  });
  await Promise.all(writes);
  expect(await read()).toBe(rounds);
};

const jobs: Workload = async (db, random) => {
  const mail = queue<number>(db, 'mail');
  const stop = new AbortController();
  const writes = [{ type: 'increment', key: 'sent' }] as const;
  const working = mail.work(() => ({ writes }), { signal: stop.signal, onError: () => undefined });
  let exists = false;
  await unawaited(random, async (round) => {
    const [existed, adds] = [exists, (exists = random.chance(0.5))];
    const change = adds
      ? mail.add(round, { id: 'later', delayMs: 3_600_000 }).then(({ added }) => !added)
      : mail.cancel('later');
    expect((await Promise.all([change, mail.add(round)]))[0]).toBe(existed);
  });
  await until('all jobs have run', async () => Number(await db.get('sent')) >= rounds);
  stop.abort();
  await working;
  expect(await mail.counts()).toEqual({ waiting: 0, delayed: +exists, running: 0, failed: 0 });
  expect(await db.get('sent')).toBe(String(rounds));
};

const bullJobs: Workload = async (db, random) => {
  const [options, backend] = [{ connection: {} }, createBackend(db)];
  const done: number[] = [];
  const reports = new Queue('reports', options, backend);
  const worker = new Worker('reports', () => Promise.resolve(), options, backend);
  worker.on('completed', ({ data }) => void done.push(data as number));
  try {
    await unawaited(random, (round) => reports.add('report', round));
    await until('all reports are done', () => done.length >= rounds);
    expect(done.toSorted((one, other) => one - other)).toEqual(numbers);
  } finally {
    await Promise.all([worker.close(), reports.close()]);
  }
};

const messages: Workload = async (db, random) => {
  const news = topic<number>(db, 'news');
  const after = await news.cursor();
  await unawaited(random, (round) => news.publish(round));
  const seen: number[] = [];
  for await (const event of news.subscribe({ after })) {
    if (event.type === 'message' && seen.push(event.data) === rounds) break;
  }
  expect(seen).toEqual(numbers);
};

const logins: Workload = async (db, random) => {
  const store = sessionStore(db, session);
  let user: number | undefined;
  await unawaited(random, async (round) => {
    const expected = (user = random.chance(0.6) ? round : undefined);
    const write = user
      ? promisify(store.set.bind(store))('id', { cookie: {}, user } as unknown as SessionData)
      : promisify(store.destroy.bind(store))('id');
    const [, found] = await Promise.all([write, promisify(store.get.bind(store))('id')]);
    expect((found as { user?: number } | null)?.user).toBe(expected);
  });
};

const workloads = { keys, watchedCounter, slowUpdates, locks, jobs, bullJobs, messages, logins };
/** The client can retry these requests. All others are only delayed. */
const repeatable = /^(POST \/batch|GET \/kv|(POST|DELETE) \/locks)$/;

/** Checks the client's counts after each step, and returns a function that reports a violation. */
export function watchCountsOf(client: Client): () => string | null {
  return watchCounts(Reflect.get(client, 'keys') as CallOrder);
}

/** Runs all workloads together on one client. With an even seed, messages are lost and delayed. */
export async function mixAllCalls(open: OpenClient, seed: number): Promise<void> {
  const random = new Random(seed);
  const faults = random.fork();
  const disturb = async (route: string) => {
    if (faults.chance(0.1)) await setTimeout(faults.between([1, 20]));
    if (repeatable.test(route) && faults.chance(0.03)) throw lost();
  };
  const client = open(async (route, send) => {
    if (seed % 2 === 0) await disturb(route);
    const response = await send();
    if (seed % 2 === 0) await disturb(route);
    return response;
  });
  const violation = watchCountsOf(client);
  // A client that no node has ever reported to takes a lost request for a wrong URL.
  const { given } = nodesOf(client) as Nodes;
  await until('a node has reported', async () => {
    await client.status();
    return given.some(({ report }) => report !== null);
  });
  const endings = await Promise.allSettled(
    Object.entries(workloads).map(([name, run]) =>
      run(client.withPrefix(`mixed-${seed}/${name}/`), random.fork()),
    ),
  );
  const names = Object.keys(workloads);
  const failures = endings.flatMap((one, at) =>
    'reason' in one ? `${names[at]}: ${String(one.reason)}` : [],
  );
  expect(failures, failures.join()).toEqual([]);
  await client.close();
  expect(violation()).toBeNull();
}
