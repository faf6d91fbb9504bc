import type { Election } from '../../../history/timeline/elections.js';

interface Repeated {
  readonly election: Election;
  times: number;
}

/** Counts the equal attempts of a node that cannot win. Pre-votes do not raise the term, so these have the same one. */
export function withoutRepeats(elections: readonly Election[]): Repeated[] {
  const rows = new Map<string, Repeated>();
  for (const election of elections) {
    const { candidate, term, outcome, rounds } = election;
    const isVote = rounds.some(({ preVote }) => !preVote);
    const key = [candidate, term, isVote, outcome === 'open' ? 'undecided' : outcome].join();
    const row = rows.get(key) ?? { election, times: 0 };
    row.times += 1;
    rows.set(key, row);
  }
  return [...rows.values()];
}
