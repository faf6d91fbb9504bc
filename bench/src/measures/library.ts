import { startMembers } from '../clusters/members.js';
import type { Outcome } from '../load/load.js';

export interface LibraryLoad {
  readonly bytes: number;
  readonly outstanding: number;
}

/**
 * Measures proposals at the leader of three processes with durable logs. Each round runs all loads, for `seconds`
 * each.
 */
export async function libraryRates(
  parent: string,
  loads: readonly LibraryLoad[],
  rounds: number,
  seconds: number,
) {
  const measured = loads.map((load) => ({ ...load, rounds: [] as Outcome[] }));
  const cluster = await startMembers(parent, 3);
  try {
    for (let round = 1; round <= rounds; round++) {
      for (const { bytes, outstanding, rounds: outcomes } of measured) {
        const request = { type: 'propose', bytes, outstanding } as const;
        await cluster.leader.request({ ...request, until: { seconds: 0.5 } }, 'proposed');
        const { rate, p50, p99 } = await cluster.leader.request(
          { ...request, until: { seconds } },
          'proposed',
        );
        outcomes.push({ rate, p50, p99, errors: 0 });
      }
    }
    return measured;
  } finally {
    await cluster.stop();
  }
}
