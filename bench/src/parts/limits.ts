import { type Client, connect } from '@quorate/client';
import { QuorateCluster } from '../clusters/quorate.js';
import { keyOf, measureCalls } from '../load/load.js';
import { fill } from '../load/npm-clients.js';
import { type Row, type Run, whole } from '../part.js';
import { median, ratio, uncertainty } from '../stats.js';

const limitCount = 100;
const maxCost = 0.05;
const keys = 10_000;
/** Keys end with a number. So each key from 10 on is under two nested limits: those of its first digit and of its first two. */
const prefixes = Array.from({ length: limitCount }, (_, at) => keyOf(at));
const callers = 256;
const warmUpSeconds = 4;
const settleSeconds = 0.3;

/** The rate of writes in each round. */
interface Rates {
  readonly unlimited: number[];
  readonly limited: number[];
}

/** Measures what limits on the prefixes of the written keys cost. Both loads use the same cluster and client. */
export async function limits({ dir, quick, progress }: Run): Promise<Row[]> {
  progress(`writes without limits, and with ${limitCount}`);
  await using cluster = await QuorateCluster.start(dir);
  await fill(cluster, keys);
  await using db = connect(await cluster.leaderUrl());
  const rateOf = async (kind: keyof Rates, seconds: number) => {
    await switchLimits(db, kind === 'limited');
    const load = { operation: 'writes', callers, keys } as const;
    // New limits count their keys once, and followers may still be doing that. It is no cost of a write.
    await measureCalls(db, { ...load, seconds: settleSeconds });
    const { rate, errors } = await measureCalls(db, { ...load, seconds });
    if (errors > 0) throw new Error(`${errors} writes have failed`);
    return rate;
  };

  const order: (keyof Rates)[] = ['unlimited', 'limited'];
  for (const kind of order) await rateOf(kind, warmUpSeconds);
  const rates: Rates = { unlimited: [], limited: [] };
  // Many short rounds, because the machine's speed changes by more than the cost. Each load comes first in half of them.
  for (let round = 0; round < (quick ? 6 : 30); round++) {
    for (const kind of order.reverse()) rates[kind].push(await rateOf(kind, 1));
  }
  return limitRows(rates);
}

export function limitRows({ unlimited, limited }: Rates): Row[] {
  const share = ratio(limited, unlimited);
  const error = uncertainty(limited.map((rate, round) => rate / (unlimited[round] ?? NaN)));
  const percent = (part: number) => `${(100 * part).toFixed(1)} %`;
  return [
    { name: 'writes without limits', value: `${whole(median(unlimited))}/s` },
    { name: `writes with ${limitCount} limits`, value: `${whole(median(limited))}/s` },
    {
      name: `cost of ${limitCount} limits`,
      value: `${percent(1 - share)} ± ${percent(error)} of the rate, in ${limited.length} rounds`,
      target: { text: `at most ${percent(maxCost)}`, passed: share >= 1 - maxCost },
    },
  ];
}

async function switchLimits(db: Client, isOn: boolean): Promise<void> {
  await Promise.all(prefixes.map((one) => (isOn ? db.setLimit(one, '100%') : db.removeLimit(one))));
}
