import { LibraryCluster } from '../clusters/in-process.js';
import { percent, type Row, type Run, whole } from '../part.js';
import { median, ratio } from '../stats.js';

/** One round: calls per second at all replicas together, and the p99 of each replica that has callers, in ms. */
interface TypedRound {
  readonly rate: number;
  readonly p99s: readonly number[];
}

interface TypedLoad {
  readonly items: number;
  readonly outstanding: number;
  /** The replicas with callers: the leader, or all three. They share the outstanding calls. */
  readonly replicas: number;
  readonly typed: TypedRound[];
  readonly propose: TypedRound[];
  /** Typed state of the other checkout. Empty without one. */
  readonly beside: TypedRound[];
}

/** Measures actions on typed state, and `propose` with a command of about their size, in turn. */
export async function typed(run: Run): Promise<Row[]> {
  const loads = [...(await measureWith(1000, run)), ...(await measureWith(100_000, run))];
  return loads.flatMap(typedRows);
}

async function measureWith(items: number, { dir, quick, beside, progress }: Run) {
  progress(`typed state with ${items} items, beside propose`);
  const [rounds, seconds] = quick ? [1, 1] : [5, 2];
  const loads = [1, 3].flatMap((replicas) =>
    [64, 1024].map((outstanding): TypedLoad => {
      return { items, outstanding, replicas, typed: [], propose: [], beside: [] };
    }),
  );
  await using plain = await LibraryCluster.start(dir);
  await using ours = await LibraryCluster.start(dir, { items });
  await using other =
    beside === undefined ? null : await LibraryCluster.start(dir, { items, checkout: beside });
  for (const cluster of [plain, ours, other]) {
    // Warms up.
    if (cluster !== null) await measure(cluster, { replicas: 3, outstanding: 1024 }, 1);
  }
  for (let round = 1; round <= rounds; round++) {
    for (const load of loads) {
      load.propose.push(await measure(plain, load, seconds));
      load.typed.push(await measure(ours, load, seconds));
      if (other !== null) load.beside.push(await measure(other, load, seconds));
    }
  }
  return loads;
}

async function measure(
  { members }: LibraryCluster,
  { replicas, outstanding }: Pick<TypedLoad, 'replicas' | 'outstanding'>,
  seconds: number,
): Promise<TypedRound> {
  const load = { bytes: 32, outstanding: Math.round(outstanding / replicas), until: { seconds } };
  const outcomes = await Promise.all(
    members.slice(0, replicas).map((member) => member.call('measure', load)),
  );
  return {
    rate: outcomes.reduce((sum, { rate }) => sum + rate, 0),
    p99s: outcomes.map(({ p99 }) => p99),
  };
}

export function typedRows(load: TypedLoad): Row[] {
  const where = load.replicas === 1 ? 'the leader' : `${load.replicas} replicas`;
  const name = `${load.items} items, ${load.outstanding} outstanding at ${where}`;
  const rates = (rounds: readonly TypedRound[]) => rounds.map(({ rate }) => rate);
  const compared = (other: readonly TypedRound[], otherName: string, least: number): Row[] => {
    if (other.length === 0) return [];
    const share = ratio(rates(load.typed), rates(other));
    const value = `${whole(median(rates(load.typed)))} actions/s, ${percent(share)} of ${otherName}`;
    return [{ name, value, target: { text: percent(least), passed: share >= least } }];
  };
  if (load.replicas === 1) {
    return [
      ...compared(load.beside, 'the other version', 0.9),
      ...compared(load.propose, 'propose', 0.5),
    ];
  }
  const times = median(load.typed.map(({ p99s }) => Math.max(...p99s) / Math.min(...p99s)));
  const highest = median(load.typed.map(({ p99s }) => Math.max(...p99s)));
  return [
    ...compared(load.beside, 'the other version', 0.6),
    {
      name,
      value: `${whole(median(rates(load.typed)))} actions/s, highest p99 ${highest.toFixed(1)} ms, ${times.toFixed(2)} times the lowest`,
      target: { text: 'no p99 above 3 times another', passed: times <= 3 },
    },
  ];
}
