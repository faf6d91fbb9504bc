import { isVoter } from '@quorate/raft/internals';
import {
  beforeStep,
  changeMessages,
  commitByCounting,
  type Planted,
  reached,
  withCore,
  withStep,
} from './planted.js';
import { lostDisks } from './conditions.js';

/** Faults in deciding what is committed (paper §5.3, §5.4.2). */
export const commitFaults: readonly Planted[] = [
  {
    name: 'answers-before-the-sync',
    what: 'sends votes and acknowledgements before they are durable',
    // Answers must wait for stable storage (paper figure 2).
    product: withStep(
      (step) => (input) => changeMessages(step(input), (sent) => ({ ...sent, after: 0 })),
    ),
    breaks: ['durableFirst'],
  },
  {
    name: 'counts-its-own-write-too-soon',
    what: 'a leader counts itself before its own write is durable',
    product: beforeStep(({ disk, log }) => (disk.durableIndex = log.lastIndex)),
    breaks: ['majorityCommit'],
  },
  {
    name: 'counts-older-terms',
    what: 'commits an entry of an earlier term by counting its copies',
    // Paper figure 8, logcabin#44
    product: beforeStep((raft) => {
      const votes = (id: string) => isVoter(raft.configuration, id);
      if (votes(raft.id)) raft.commitTo(reached(raft, votes));
    }),
    breaks: ['ownTermCommit'],
  },
  {
    name: 'counts-learners',
    what: 'counts learners for the majority',
    // A majority of all members may contain no majority of voters.
    product: beforeStep((raft) => commitByCounting(raft, () => true)),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'counts-impostors',
    what: 'counts an emptied node as if it still had its data',
    product: withCore((raft) => (raft.isImpostor = () => false)),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'counts-itself-always',
    what: 'a leader that is not a voter counts itself',
    // Thesis §4.2.2
    product: beforeStep((raft) => {
      const votes = (id: string) => isVoter(raft.configuration, id);
      if (!votes(raft.id)) commitByCounting(raft, votes);
    }),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'spreads-its-whole-commit',
    what: 'makes followers commit entries that may differ from its own',
    // Followers accept the leader's whole commit index, without knowing that their logs match up to there.
    product: withStep((step, raft) => (input) => {
      const message = input.type === 'message' ? input.message : null;
      if (message?.type === 'heartbeat' && message.term >= raft.term) raft.commitTo(message.commit);
      return changeMessages(step(input), (sent) =>
        sent.message.type === 'heartbeat'
          ? { ...sent, message: { ...sent.message, commit: raft.commitIndex } }
          : sent,
      );
    }),
    breaks: ['stateMachineSafety', 'leaderCompleteness', 'appliedInOrder'],
  },
];
