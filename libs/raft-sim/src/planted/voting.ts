import { ignoreSlowVotes } from './ignore-slow-votes.js';
import { beforeStep, type Planted, withCore, withInput, withOptions, withStep } from './planted.js';
import { lossyElections, manyCandidates } from './conditions.js';

/** Faults in elections (paper §5.2, §5.4.1). */
export const votingFaults: readonly Planted[] = [
  {
    name: 'forgets-its-vote',
    what: 'votes twice in a term if it is restarted',
    // As if it crashed between one write for the term and another for the vote (hashicorp/raft#661).
    product: withOptions((options) => ({
      ...options,
      hardState: { ...options.hardState, votedFor: null },
    })),
    breaks: ['oneVote', 'electionSafety'],
    weather: lossyElections,
    nodes: 5,
  },
  {
    name: 'forgets-its-term',
    what: 'starts with term 0 after a restart',
    product: withOptions((options) => ({ ...options, hardState: { term: 0, votedFor: null } })),
    breaks: ['termsRise'],
  },
  {
    name: 'forgets-its-vote-in-defeat',
    what: 'votes again in the same term after it stepped down as a candidate or leader',
    // CCF#8094
    product: withStep((step, raft) => (input) => {
      const { role, term } = raft;
      const effects = step(input);
      if (role !== 'follower' && raft.role === 'follower' && raft.term === term) {
        raft.votedFor = null;
      }
      return effects;
    }),
    breaks: ['oneVote', 'electionSafety'],
    weather: manyCandidates,
  },
  {
    name: 'votes-for-any-log',
    what: 'votes for a candidate that lacks committed entries',
    // Paper §5.4.1
    product: withCore(({ log }) => (log.isUpToDate = () => true)),
    breaks: ['leaderCompleteness'],
  },
  {
    name: 'takes-refusals-for-votes',
    what: 'counts a refused vote as a granted one',
    // openraft#1220
    product: withInput((input, raft) => {
      if (input.type !== 'message' || input.message.type !== 'vote-response') return input;
      const term = input.message.preVote ? raft.term + 1 : raft.term;
      return { ...input, message: { ...input.message, term, refusal: null } };
    }),
    breaks: ['electionSafety', 'leaderCompleteness', 'oneVote'],
  },
  {
    name: 'leads-on-in-a-later-term',
    what: 'remains leader when it adopts the term of a message',
    // hashicorp/raft#695
    product: beforeStep((raft, input) => {
      if (raft.leadership !== null && input.type === 'message') raft.setTerm(input.message.term);
    }),
    breaks: ['electionSafety', 'leaderAppendOnly', 'durableFirst', 'oneVote', 'goodMessages'],
  },
  {
    name: 'ignores-slow-votes',
    what: 'ends each election after one timeout, however long the disks need for the votes',
    product: withCore(ignoreSlowVotes),
    breaks: ['toleratesSlowDisks'],
  },
];
