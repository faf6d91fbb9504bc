import { startMembers } from '../clusters/members.js';
import type { Plan } from '../plan.js';

/** Calls per second in each round. */
export interface TypedRates {
  readonly items: number;
  readonly outstanding: number;
  readonly typed: number[];
  readonly propose: number[];
}

/** Measures actions on a state with this many items, and `propose` with a command of about their size, in turn. */
export async function typedRates(parent: string, items: number, plan: Plan): Promise<TypedRates[]> {
  const all = [64, 1024].map((outstanding): TypedRates => ({
    items,
    outstanding,
    typed: [],
    propose: [],
  }));
  const clusters = {
    propose: await startMembers(parent, 3),
    typed: await startMembers(parent, 3, items),
  };
  const rateOf = async (kind: keyof typeof clusters, outstanding: number, seconds: number) => {
    const request = { type: 'propose', bytes: 32, outstanding, until: { seconds } } as const;
    return (await clusters[kind].leader.request(request, 'proposed')).rate;
  };
  const kinds = ['propose', 'typed'] as const;
  try {
    for (const kind of kinds) await rateOf(kind, 1024, 1);
    for (let round = 1; round <= plan.libraryRounds; round++) {
      for (const rates of all) {
        for (const kind of kinds) {
          rates[kind].push(await rateOf(kind, rates.outstanding, plan.librarySeconds));
        }
      }
    }
    return all;
  } finally {
    await Promise.all(kinds.map((kind) => clusters[kind].stop()));
  }
}
