import type { Topic } from '../events/topics.js';
import type { Outcome } from '../../history/timeline/elections.js';
import { integer, latency } from '../../text/notation.js';
import { count } from '../../text/phrases.js';

const kinds: Record<Topic, string> = {
  election: 'Elections',
  tenure: 'Leaders',
  log: 'Entries',
  membership: 'Membership',
  process: 'Processes',
  fault: 'Faults',
  snapshot: 'Snapshots',
  storage: 'Storage',
};

const outcomes: Record<Outcome, string> = {
  won: 'elected',
  lost: 'not elected',
  undecided: 'no decision',
  open: 'in progress',
};

/** What happened: elections, leaders, members, faults, processes. */
export const timelineWords = {
  kinds,
  failovers: {
    title: 'Changes of leader',
    none: 'No leader changes in this period.',
    detection: 'Detection',
    election: 'Election',
    commit: 'First commit',
    total: 'Total',
    summary: (number: number, median: number, longest: number) =>
      `${integer(number)} unplanned changes: median ${latency(median)}, longest ${latency(longest)}.`,
  },
  elections: {
    title: 'Elections',
    none: 'No elections in this period.',
    when: 'When',
    candidate: 'Candidate',
    term: 'Term',
    cause: 'Trigger',
    votes: 'Votes',
    took: 'Took',
    outcome: 'Outcome',
    outcomes,
    preVote: (term: number) => `pre-vote for ${term}`,
    tally: (preVote: boolean, granted: number, needed: number) =>
      `${count(granted, preVote ? 'pre-vote' : 'vote')}, ${needed} needed`,
    causes: {
      timeout: (leader: string | null) =>
        leader ? `no heartbeat from ${leader}` : 'no heartbeat from a leader',
      disconnected: (leader: string | null) =>
        leader ? `${leader} closed its connection` : 'the leader closed its connection',
      transfer: (leader: string | null) => (leader ? `${leader} handed over` : 'handed over'),
      asked: () => 'forced by a request',
      unknown: () => 'unknown',
    },
    round: (preVote: boolean, term: number) =>
      preVote ? `Pre-vote for term ${term}: could it win?` : `Vote of term ${term}`,
    granted: 'granted',
    refused: (reason: string) => `refused: ${reason}`,
    uncounted: 'too late, or never arrived',
    noVotes: 'No answers.',
    more: (candidate: string, term: number) => `Votes for ${candidate} in term ${term}`,
    older: (number: number) =>
      `${integer(number)} older elections are not shown. Choose a shorter period to see them.`,
  },
};
