import type { NodeStatus } from '@quorate/contract';
import type { History } from '../history.js';
import { timelineOf } from './timeline.js';

/** `coming`: the voter has sent its vote, and the candidate has not received it yet. */
export type VoteState = 'granted' | 'refused' | 'coming' | 'open';

export interface Vote {
  readonly voter: string;
  readonly state: VoteState;
}

/** An election as its candidate sees it. */
export interface Ballot {
  readonly preVote: boolean;
  readonly term: number;
  readonly needed: number;
  readonly votes: readonly Vote[];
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
  const round = timelineOf(history)
    .elections.findLast((election) => election.candidate === candidate && election.t <= t)
    ?.rounds.findLast((one) => one.t <= t);
  if (!round || round.t <= t - sinceMs) return null;
  const votes = voters.map((voter): Vote => {
    if (voter === candidate) return { voter, state: 'granted' };
    const vote = round.votes.find((one) => one.voter === voter && one.castAt <= t);
    if (!vote?.counted || vote.t > t) {
      return { voter, state: vote ? 'coming' : 'open' };
    }
    return { voter, state: vote.refusal === null ? 'granted' : 'refused' };
  });
  const { term, preVote, votesNeeded: needed } = round;
  return { term, preVote, needed, votes };
}

/** Whether a ballot still describes its candidate. It ends with its term, and a won one with the leadership. */
export function isCurrent(
  { term, preVote, needed, votes }: Ballot,
  status: Pick<NodeStatus, 'role' | 'term'>,
): boolean {
  const isWon = votes.filter(({ state }) => state === 'granted').length >= needed;
  // A pre-vote asks about the next term.
  return term === status.term + Number(preVote) && !(isWon && status.role === 'follower');
}
