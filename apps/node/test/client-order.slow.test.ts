import { setImmediate } from 'node:timers/promises';
import { type Client, connectNode } from '@quorate/client';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { seededRandom } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it } from 'vitest';
import { clientKinds, patientMs } from './client-kinds.js';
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
    expect(await compareRandomCalls(newClient(), 400, random, pause)).toEqual({
      difference: null,
      errors: [],
    });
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
