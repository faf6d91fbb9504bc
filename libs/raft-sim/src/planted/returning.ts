import { beforeStep, nothing, type Planted, withInput, withOptions, withStep } from './planted.js';

/** Faults with members that come back with an older or an empty volume (core/rollback.ts, core/replication.ts). */
export const returningFaults: readonly Planted[] = [
  {
    name: 'trusts-earlier-acknowledgements',
    what: 'a leader does not confirm the log of a follower that has restarted',
    // The leader also ignores that the follower rejects entries that it acknowledged before its restart.
    product: withInput((input, { leadership }) => {
      if (input.type === 'connection-changed') return nothing;
      if (input.type !== 'message') return input;
      const { from, message } = input;
      if (message.type !== 'append-response' || message.match !== null) return input;
      const acknowledged = leadership?.progress.get(from)?.match ?? 0;
      return message.rejectedIndex <= acknowledged ? nothing : input;
    }),
    breaks: ['liveness'],
    weather: { faults: { kinds: ['rollback'], everyMs: [3000, 6000] } },
  },
  {
    name: 'votes-after-rollback',
    what: 'a member votes although it has less than it acknowledged',
    product: withStep((step, raft) => (input) => {
      if (input.type !== 'message' || input.message.type !== 'vote-request') return step(input);
      const { rollback } = raft;
      raft.rollback = null;
      const effects = step(input);
      raft.rollback = rollback;
      return effects;
    }),
    breaks: ['leaderCompleteness'],
  },
  {
    name: 'forgets-rollback',
    what: 'a member forgets at a restart that it was rolled back',
    product: withOptions((options) => ({ ...options, rollback: null })),
    breaks: ['leaderCompleteness'],
  },
  {
    name: 'sends-before-readmission',
    what: 'a leader sends entries to an emptied member before its return is committed',
    // Sends the first entry to every learner that has acknowledged nothing.
    product: beforeStep((raft, input) => {
      const { leadership, configuration, term, log } = raft;
      for (const { id, role } of configuration.members) {
        const progress = leadership?.progress.get(id);
        if (input.type !== 'tick' || role !== 'learner' || progress?.match !== 0) continue;
        const first = { prevIndex: 0, prevTerm: 0, entries: log.batch(1, 1, 1), commit: 0 };
        raft.send(id, { type: 'append-request', term, session: progress.session, ...first });
      }
    }),
    breaks: ['liveness'],
    weather: {
      hasInitialMembers: true,
      checksIncarnation: true,
      faults: { kinds: ['interrupted-readmission'], everyMs: [2000, 6000] },
    },
    nodes: 5,
  },
];
