import type { History } from '../../../history/history.js';
import { told } from '../../../history/timeline/told.js';

/** `coming`: the voter has sent its vote, and the candidate has not received it yet. */
export type VoteState = 'granted' | 'refused' | 'coming' | 'open';

export interface Vote {
  readonly voter: string;
  readonly state: VoteState;
  /** Why it was refused, in the words of the contract; null when it was not. */
  readonly refusal: string | null;
}

/** An election as its candidate sees it. */
export interface Ballot {
  readonly candidate: string;
  readonly preVote: boolean;
  readonly term: number;
  readonly needed: number;
  readonly votes: readonly Vote[];
  readonly startedAt: number;
}

/** Votes after this time belong to another election, ms. */
const longestMs = 10_000;

/** The last ballot of a node that began within `sinceMs`; null for none. */
export function ballotAt(
  history: History,
  candidate: string,
  voters: readonly string[],
  t: number,
  sinceMs = longestMs,
): Ballot | null {
  const entries = history.events.between(t - sinceMs, t);
  const begun = told(entries, ['election-started']).findLast(({ node }) => node === candidate);
  if (!begun) return null;
  const { term, preVote, votesNeeded } = begun.event;
  const since = told(entries, ['vote-received', 'vote-cast']).filter(
    (one) => one.t >= begun.t && one.event.preVote === preVote && one.event.term === term,
  );
  return {
    candidate,
    term,
    preVote,
    needed: votesNeeded,
    startedAt: begun.t,
    votes: voters.map((voter): Vote => {
      if (voter === candidate) return { voter, state: 'granted', refusal: null };
      const came = since.findLast(
        ({ node, event }) =>
          node === candidate && event.type === 'vote-received' && event.from === voter,
      );
      if (came) return decided(voter, came.event.refusal);
      const cast = since.some(
        ({ node, event }) =>
          node === voter && event.type === 'vote-cast' && event.candidate === candidate,
      );
      return { voter, state: cast ? 'coming' : 'open', refusal: null };
    }),
  };
}

function decided(voter: string, refusal: string | null): Vote {
  return { voter, state: refusal === null ? 'granted' : 'refused', refusal };
}
