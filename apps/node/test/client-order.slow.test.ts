import { setImmediate } from 'node:timers/promises';
import { type Client, connectNode } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { seededRandom } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it } from 'vitest';
import { clientKinds, patientMs } from './client-kinds.js';
import { mixAllCalls, watchCountsOf } from './mixed-calls.js';
import { compareRandomCalls } from './random-calls.js';

let url: string;
let prefixes = 0;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = await cluster.settled());
  return () => cluster[Symbol.asyncDispose]();
});

const kinds = clientKinds(() => [url]);
const oneNode = () => connectNode(url, { timeoutMs: patientMs });
const times = <T>(length: number, call: (at: number) => T) =>
  Array.from({ length }, (_, at) => call(at));

describe.each([...kinds, ['one node', oneNode]])('the client of %s', (_, open) => {
  const newClient = (): Client => open().withPrefix(`order-${++prefixes}/`);

  it.each([
    ['in one tick', 0],
    ['over many ticks', 0.2],
  ])('gives unawaited calls %s the results of a Map', async (_when, chance) => {
    const random = seededRandom();
    const pause = () => (random() < chance ? setImmediate() : undefined);
    const db = newClient();
    const violation = watchCountsOf(db);
    expect(await compareRandomCalls(db, 400, random, pause)).toEqual({
      difference: null,
      errors: [],
    });
    expect(violation()).toBeNull();
  });

  it('keeps the order of calls whose large values need several responses', async () => {
    const db = newClient();
    await db.set('large', 'x'.repeat(1_000_000));
    const results = times(4, (at) => [
      db.txn({
        then: [
          { type: 'get', key: 'large' },
          { type: 'set', key: 'last', value: `txn ${at}` },
        ],
      }),
      db.get('last'),
      db.touch('large', { ttlMs: 3_600_000 }),
      db.get('large').then((value) => value?.length),
    ]).flat();
    const last = [db.remove('large'), db.set('last', 'final'), db.get('last')];
    expect(await Promise.all([...results, ...last])).toMatchObject([
      ...times(4, (at) => [{ succeeded: true }, `txn ${at}`, true, 1_000_000]).flat(),
      { existed: true },
      {},
      'final',
    ]);
  });
});

describe.each(kinds)('a busy key of the client of %s', (_, open) => {
  it('takes one log entry for the gets between two writes', async () => {
    const db = open().withPrefix(`order-${++prefixes}/`);
    const { index } = await db.set('key', '0');
    const calls = times(30, () => [db.increment('key'), ...times(20, () => db.get('key'))]);
    expect(await Promise.all(calls.flat())).toEqual(
      times(30, (at) => [at + 1, ...times(20, () => String(at + 1))]).flat(),
    );
    expect((await db.set('key', '0')).index - index).toBeLessThanOrEqual(65);
  });

  it('fills large batches with its writes', async () => {
    let batches = 0;
    const db = open((route, send) => ((batches += Number(route === 'POST /batch')), send()));
    await db.set('busy', '');
    await Promise.all(times(120, () => db.set('busy', 'x'.repeat(17_000))));
    // A busy machine can cause a retry.
    expect(batches).toBeLessThan(20);
  });
});

describe.each(kinds)('one client of %s that does everything at once', (_, open) => {
  it.each([1, 2, 3, 4, 5, 6])('applies each write once and in order, in seed %i', (seed) =>
    mixAllCalls(open, seed),
  );
});
