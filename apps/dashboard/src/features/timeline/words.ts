import type { FaultEffect } from '@quorate/contract';
import type { Kind } from '../../history/timeline/happenings.js';
import type { Outcome } from '../../history/timeline/elections.js';
import type { ProcessEvent } from '../../history/timeline/process-events.js';
import { duration, integer } from '../../i18n/notation.js';
import { list } from '../../i18n/phrases.js';
import { effectInWords } from '../../i18n/en/faults-in-words.js';

const kinds: Record<Kind, string> = {
  election: 'Elections',
  tenure: 'Leaders',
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

const processEvents: Record<ProcessEvent['what'], (node: string) => string> = {
  started: (node) => `${node} started`,
  stopped: (node) => `${node} stopped`,
  killed: (node) => `${node} killed`,
  crashed: (node) => `${node} crashed`,
  paused: (node) => `${node} paused`,
  resumed: (node) => `${node} resumed`,
};

/** What happened: elections, leaders, members, faults, processes. */
export const timeline = {
  kinds,
  filterKinds: 'Kinds',
  filterNodes: 'Nodes',
  lanes: 'Leaders by node',
  lanesHint:
    'Drag across the lanes to zoom in. With the keyboard, use the time bar below and its + and − buttons.',
  whole: 'Show all',
  leads: (node: string, term: number, ms: number) =>
    `${node} leads term ${term} for ${duration(ms)}`,
  down: (node: string) => `${node} is down`,
  failovers: {
    title: 'Changes of leader',
    none: 'No leader changes in this period.',
    detection: 'Detection',
    election: 'Election',
    commit: 'First commit',
    total: 'Total',
    median: 'median',
    p99: 'p99',
    of: (number: number, planned: number) =>
      `${integer(number)} unplanned${planned > 0 ? `; ${integer(planned)} planned, not included here` : ''}.`,
    seen: 'Measured from the events of the nodes. The first commit is exact where messages are traced, otherwise within 50 ms.',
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
    tally: (granted: number, needed: number) => `${granted} of ${needed} needed`,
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
    refusals: {
      'stale-term': 'the term is over',
      'already-voted': 'it has already voted in this term',
      'log-behind': "the candidate's log is behind its own",
      'leader-alive': 'it has a leader',
      blank: 'a blank node does not vote',
      'not-a-member': 'the candidate has been removed',
    } as Readonly<Record<string, string>>,
    noVotes: 'No answers.',
    more: (candidate: string, term: number) => `Votes for ${candidate} in term ${term}`,
  },
  happenings: {
    title: 'Other events',
    none: 'No other events in this period.',
    onStage: 'Show on the Stage',
    onStageAt: (time: string) => `Show ${time} on the Stage`,
    more: (number: number) =>
      `${integer(number)} older events are not shown. Choose a shorter period to see them.`,
    tenure: (node: string, term: number) => `${node} leads term ${term}`,
    tenureEnd: (ms: number, why: string | null) =>
      `for ${duration(ms)}${why === null ? '' : `, until ${why}`}`,
    stillLeads: 'until now',
    ends: {
      'higher-term': 'another node reached a higher term',
      'lost-quorum': 'a quorum no longer answered',
      removed: 'it was removed',
      'storage-fault': 'its disk refused writes',
      transferred: 'it handed over',
      killed: 'it was killed',
      stopped: 'it was stopped',
      crashed: 'it crashed',
    } as Readonly<Record<string, string>>,
    processEvents,
    how: (how: string) => `(${how})`,
    added: (ids: readonly string[]) => `${list(ids)} joined`,
    removed: (ids: readonly string[]) => `${list(ids)} removed`,
    promoted: (ids: readonly string[]) => `${list(ids)} promoted to voter`,
    demoted: (ids: readonly string[]) => `${list(ids)} demoted to learner`,
    unchanged: 'the same members',
    members: (ids: readonly string[]) => `members: ${list(ids)}`,
    joint: 'together with the old members',
    committed: (ms: number) => `committed after ${duration(ms)}`,
    uncommitted: 'not committed yet',
    fault: (node: string, peer: string, direction: 'in' | 'out' | 'both', effect: FaultEffect) => {
      const arrow = { out: '→', in: '←', both: '↔' }[direction];
      return `${node} ${arrow} ${peer}: ${effectInWords(effect)}`;
    },
    /** @param owner null if it has no name; @param ms null while it is in force */
    faultOf: (owner: string | null, ms: number | null) =>
      (owner === null ? '' : `by ${owner}, `) +
      (ms === null ? 'still in force' : `for ${duration(ms)}`),
  },
};
