import { once } from 'node:events';
import { setImmediate, setTimeout as pause } from 'node:timers/promises';
import {
  type Client,
  connect,
  type ConnectOptions,
  type HeldLock,
  QuorateError,
} from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { faults } from '@quorate/test-kit/clusters/leader-faults';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { linked, lost } from './client-kinds.js';

let cluster: Cluster<NodeProcess>;

beforeEach(async () => {
  const env = { ...quickElections, QUORATE_CHAOS: 'on', RAFT_SNAPSHOT_ENTRIES: '1000' };
  cluster = await Cluster.start(NodeProcess, 3, env);
  return () => cluster[Symbol.asyncDispose]();
});

function open(options?: ConnectOptions): Client {
  const db = connect(
    cluster.nodes.map(({ url }) => url),
    { timeoutMs: 120_000, ...options },
  );
  onTestFinished(() => db.close());
  return db;
}

/** Repeats the tasks through two rounds of all faults. `count` rises by `step` before each fault and during it. */
async function underFaults(tasks: (() => Promise<void>)[], count: () => number, step: number) {
  let isDone = false;
  const progress = () => {
    const goal = count() + step;
    return until(`the count reaches ${goal}`, () => count() >= goal);
  };
  const disturb = async () => {
    for (const [name, begin] of [...Object.entries(faults), ...Object.entries(faults)]) {
      await progress();
      const leader = await cluster.settled();
      const end = await begin(
        leader,
        cluster.nodes.filter((node) => node !== leader),
      );
      await progress();
      await end();
      console.log(`${name}: ${count()}`);
    }
  };
  const repeat = async (task: () => Promise<void>) => {
    while (!isDone) await task();
  };
  await Promise.all(
    [disturb(), ...tasks.map(repeat)].map((each) => each.finally(() => (isDone = true))),
  );
}

function unlessLost(error: unknown): void {
  if (!(error instanceof QuorateError && /^(lock|lease)-lost$/.test(error.code))) throw error;
}

test('transfers between accounts keep their sum through kills, pauses and partitions', async () => {
  const db = open();
  const expected = Array<number>(16).fill(1000);
  const keyOf = (account: number) => `accounts/${account}`;
  await Promise.all(expected.map((balance, i) => db.setJson(keyOf(i), balance)));
  const readAll = async () => {
    const { results } = await db.txn({
      then: expected.map((_, i) => ({ type: 'get', key: keyOf(i) })),
    });
    return results.map(({ found }) => Number(found!.text()));
  };
  type Change = { key: string; by: number };
  const byIncrement = (changes: Change[]) =>
    db.txn({ then: changes.map((change) => ({ type: 'increment', ...change })) });
  const byCondition = async (changes: Change[]) => {
    const entries = await Promise.all(changes.map(({ key }) => db.getEntry(key)));
    return db.txn({
      if: changes.map(({ key }, i) => ({ key, index: entries[i]!.index })),
      then: changes.map(({ key, by }, i) => ({
        type: 'set',
        key,
        value: String(Number(entries[i]!.text()) + by),
      })),
    });
  };
  const seen = { attempts: 0, byIncrement: 0, byCondition: 0, conflicts: 0, audits: 0 };
  const transfer = (way: 'byIncrement' | 'byCondition') => async () => {
    const n = seen.attempts++;
    const [from, to, by] = [n % 16, (n + 1 + (n % 15)) % 16, 1 + (n % 7)];
    const { succeeded } = await { byIncrement, byCondition }[way]([
      { key: keyOf(from), by: -by },
      { key: keyOf(to), by },
    ]);
    seen[succeeded ? way : 'conflicts']++;
    if (!succeeded) return;
    expected[from]! -= by;
    expected[to]! += by;
  };
  const audit = async () => {
    expect((await readAll()).reduce((sum, balance) => sum + balance)).toBe(16_000);
    seen.audits++;
  };

  const tasks = Array.from({ length: 12 }, (_, i) =>
    transfer(i < 2 ? 'byIncrement' : 'byCondition'),
  );
  await underFaults([audit, ...tasks], () => seen.byCondition, 50);

  console.log(seen);
  expect(seen.conflicts).toBeGreaterThan(0);
  // A transfer that was lost or applied twice would keep the sum.
  expect(await readAll()).toEqual(expected);
});

test('over 1,000 hand-overs through kills, pauses and partitions, no write of a former holder is accepted', async () => {
  const db = open();
  const grants: HeldLock[] = [];
  const accepted: { token: number; index: number }[] = [];
  const seen = { refused: 0, stalls: 0, overlaps: 0 };
  const write = async ({ token, fence }: HeldLock, next: number) => {
    try {
      accepted.push({ token, index: (await db.setJson('count', next, { fence })).index });
    } catch (error) {
      unlessLost(error);
      seen.refused++;
    }
  };
  const contender = (_: unknown, i: number) => {
    let isCutOff = false;
    const link = <T>(_route: string, send: () => Promise<T>) =>
      isCutOff ? Promise.reject(lost()) : send();
    const own =
      i % 2 === 0
        ? linked(open(), link)
        : open({ fetch: (url, init) => link(url, () => fetch(url, init)) });
    /** Ignores the signal, and goes on only when the lease has expired. */
    const stall = async ({ token }: HeldLock) => {
      seen.stalls++;
      isCutOff = true;
      await until('the lock has moved on', async () => (await db.holder('count'))?.token !== token);
      isCutOff = false;
    };
    return async () => {
      let racesWithRelease = Promise.resolve();
      const work = async (lock: HeldLock) => {
        if (grants.at(-1)?.signal.aborted === false) seen.overlaps++;
        const turn = grants.push(lock);
        const count = Number(await db.get('count'));
        if (turn % 150 === 0) await stall(lock);
        await write(lock, count + 1);
        racesWithRelease = write(lock, count + 2);
        if (turn % 2 === 0) await setImmediate();
      };
      await own.lock('count', work, { ttlMs: 2000 }).catch(unlessLost);
      await racesWithRelease;
    };
  };

  await underFaults(Array.from({ length: 8 }, contender), () => grants.length, 55);

  console.log({ grants: grants.length, accepted: accepted.length, ...seen });
  const tokens = grants.map(({ token }) => token);
  expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
  // A token is the index of its grant, so it shows which grant was the latest at each write.
  expect(
    accepted.filter(({ token, index }) => token !== tokens.findLast((each) => each < index)),
  ).toEqual([]);
  expect(await db.getJson('count')).toBe(accepted.length);
  expect(accepted.length).toBeGreaterThan(1000);
  expect(seen.refused).toBeGreaterThan(seen.stalls);
  expect(seen.overlaps).toBe(0);
});

test('an election never has two leaders through outages of half, three and twenty TTLs', async () => {
  const ttlMs = 1000;
  const terms: HeldLock[] = [];
  const leaders = () => terms.filter(({ signal }) => !signal.aborted);
  let mostLeaders = 0;
  const lead = (lock: HeldLock) => {
    terms.push(lock);
    mostLeaders = Math.max(mostLeaders, leaders().length);
    return once(lock.signal, 'abort');
  };
  const stop = new AbortController();
  const campaigns = Promise.allSettled(
    [open(), open(), open()].map((db) =>
      db.campaign('leader', lead, { ttlMs, signal: stop.signal }),
    ),
  );
  const observer = open();
  const elected = () =>
    until('one candidate leads and two wait', async () => {
      const holder = await observer.holder('leader');
      return holder?.waiters === 2 && holder.token === leaders()[0]?.token;
    });

  for (const ttls of [0.5, 3, 20]) {
    await elected();
    // A restart alone takes longer than the shortest outage.
    for (const node of cluster.nodes) node.signal('SIGSTOP');
    await pause(ttls * ttlMs);
    if (ttls > 1) expect(leaders()).toEqual([]);
    if (ttls > 3) {
      await Promise.all(cluster.nodes.map((node) => node.stop().then(() => node.start())));
    } else for (const node of cluster.nodes) node.signal('SIGCONT');
  }
  await elected();
  stop.abort();
  await campaigns;
  expect(mostLeaders).toBe(1);
});
