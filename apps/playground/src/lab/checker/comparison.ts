import type { Random } from '@quorate/raft-sim/parts';
import { type Answers, CallFailed, callOf, type CodeError, type Comparison } from './calls.js';
import { decisions } from './decisions.js';
import { type Scale, self, Situations } from './situations.js';

/** In ascending order, so that the first difference is easy to read. Long logs are slow, so they get fewer calls. */
const rounds: readonly (Scale & { calls: number })[] = [
  { servers: 3, entries: 2, gap: 1, calls: 500 },
  { servers: 9, entries: 5, gap: 3, calls: 3_000 },
  { servers: 9, entries: 14, gap: 20, calls: 2_000 },
  { servers: 15, entries: 5, gap: 2_000, calls: 1_000 },
  { servers: 9, entries: 5, gap: 2 ** 40, calls: 1_000 },
  { servers: 9, entries: 150, gap: 3, calls: 400 },
  { servers: 9, entries: 2_000, gap: 3, calls: 120 },
];

/**
 * Compares single calls with figure 2, without the core. This covers what no simulated run reaches: empty logs, other
 * cluster sizes, and large terms and indexes. Returns the smallest call found that differs or fails.
 */
export function smallestDifference(
  answers: Answers,
  random: Random,
  onCall: () => void,
): Comparison | CodeError | null {
  for (const round of rounds) {
    const situations = new Situations(random, round);
    let smallest: Comparison | CodeError | null = null;
    for (const decision of decisions) {
      const decide = answers[decision];
      if (decide === undefined) continue;
      for (let count = 0; count < round.calls; count++) {
        const args = situations[decision]();
        if (smallest && sizeOf(args) >= sizeOf(smallest.args)) continue;
        onCall();
        try {
          const call = callOf(decide, { node: self, decision, args });
          if (call.differs) smallest = call;
        } catch (error) {
          if (!(error instanceof CallFailed)) throw error;
          smallest = error.error;
        }
      }
    }
    if (smallest) return smallest;
  }
  return null;
}

/** The number of values counts most, and then their magnitude. */
function sizeOf(value: unknown): number {
  if (typeof value === 'number') return 10 + Math.log2(1 + value);
  if (typeof value !== 'object' || value === null) return 10;
  return Object.values(value).reduce((sum: number, part) => sum + sizeOf(part), 0);
}
