import { type Member, startMembers } from '../clusters/members.js';
import type { Plan } from '../plan.js';

/** One round: calls per second at all replicas together, and the p99 of each replica that has callers, in ms. */
export interface TypedRound {
  readonly rate: number;
  readonly p99s: readonly number[];
}

export interface TypedRates {
  readonly items: number;
  readonly outstanding: number;
  /** The replicas with callers: the leader, or all three. They share the outstanding calls. */
  readonly replicas: number;
  readonly typed: TypedRound[];
  readonly propose: TypedRound[];
  /** Typed state of the other checkout. Empty without one. */
  readonly beside: TypedRound[];
}

type Kind = 'propose' | 'typed' | 'beside';

/** Measures actions on a state with this many items, and `propose` with a command of about their size, in turn. */
export async function typedRates(
  { dir, beside }: { readonly dir: string; readonly beside: string | null },
  items: number,
  plan: Plan,
): Promise<TypedRates[]> {
  const all = [1, 3].flatMap((replicas) =>
    [64, 1024].map((outstanding): TypedRates => ({
      items,
      outstanding,
      replicas,
      typed: [],
      propose: [],
      beside: [],
    })),
  );
  const clusters = new Map<Kind, Awaited<ReturnType<typeof startMembers>>>();
  try {
    clusters.set('propose', await startMembers(dir, 3));
    clusters.set('typed', await startMembers(dir, 3, { items }));
    if (beside !== null) {
      clusters.set('beside', await startMembers(dir, 3, { items, checkout: beside }));
    }
    for (const { members } of clusters.values()) await measure(members, 1024, 1);
    for (let round = 1; round <= plan.libraryRounds; round++) {
      for (const rates of all) {
        for (const [kind, { members }] of clusters) {
          const callers = members.slice(0, rates.replicas);
          rates[kind].push(await measure(callers, rates.outstanding, plan.librarySeconds));
        }
      }
    }
    return all;
  } finally {
    await Promise.all(Array.from(clusters.values(), (cluster) => cluster.stop()));
  }
}

async function measure(
  members: readonly Member[],
  total: number,
  seconds: number,
): Promise<TypedRound> {
  const outstanding = Math.round(total / members.length);
  const request = { type: 'propose', bytes: 32, outstanding, until: { seconds } } as const;
  const outcomes = await Promise.all(members.map((member) => member.request(request, 'proposed')));
  return {
    rate: outcomes.reduce((sum, { rate }) => sum + rate, 0),
    p99s: outcomes.map(({ p99 }) => p99),
  };
}
