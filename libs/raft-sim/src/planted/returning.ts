import { type Effects, type Input, RaftCore } from '@quorate/raft/internals';
import { BrokenCore, nothing, withCore } from './broken-core.js';
import type { Planted } from './planted.js';

/** Relies on what a follower has acknowledged before its restart, and ignores that it rejects those entries. */
class TrustsEarlierAcknowledgements extends BrokenCore {
  override step(now: number, input: Input, wall: number): Effects {
    return super.step(now, this.ignores(input) ? nothing : input, wall);
  }

  private ignores(input: Input): boolean {
    if (input.type !== 'message') return input.type === 'connection-changed';
    const { from, message } = input;
    if (message.type !== 'append-response' || message.match !== null) return false;
    return message.rejectedIndex <= (this.raft.leadership?.progress.get(from)?.match ?? 0);
  }
}

class VotesAfterRollback extends BrokenCore {
  override step(now: number, input: Input, wall: number): Effects {
    const { rollback } = this.raft;
    const isAsked = input.type === 'message' && input.message.type === 'vote-request';
    if (isAsked) this.raft.rollback = null;
    const effects = super.step(now, input, wall);
    if (isAsked) this.raft.rollback = rollback;
    return effects;
  }
}

/** Sends the first entry to every learner that has acknowledged nothing, whether its place is committed or not. */
class SendsBeforeReadmission extends BrokenCore {
  override step(now: number, input: Input, wall: number): Effects {
    const { leadership, configuration, term, log } = this.raft;
    for (const { id, role } of configuration.members) {
      const progress = leadership?.progress.get(id);
      if (input.type !== 'tick' || role !== 'learner' || progress?.match !== 0) continue;
      const first = { prevIndex: 0, prevTerm: 0, entries: log.batch(1, 1, 1), commit: 0 };
      this.raft.send(id, { type: 'append-request', term, session: progress.session, ...first });
    }
    return super.step(now, input, wall);
  }
}

/** Faults with members that come back with an older or an empty volume (core/rollback.ts, core/replication.ts). */
export const returningFaults: readonly Planted[] = [
  {
    name: 'trusts-earlier-acknowledgements',
    what: 'a leader does not confirm the log of a follower that has restarted',
    product: withCore(TrustsEarlierAcknowledgements),
    breaks: ['liveness'],
    weather: { faults: { kinds: ['rollback'], everyMs: [3000, 6000] } },
  },
  {
    name: 'votes-after-rollback',
    what: 'a member votes although it has less than it acknowledged',
    product: withCore(VotesAfterRollback),
    breaks: ['leaderCompleteness'],
  },
  {
    name: 'forgets-rollback',
    what: 'a member forgets at a restart that it was rolled back',
    product: { core: (options) => new RaftCore({ ...options, rollback: null }) },
    breaks: ['leaderCompleteness'],
  },
  {
    name: 'sends-before-readmission',
    what: 'a leader sends entries to an emptied member before its return is committed',
    product: withCore(SendsBeforeReadmission),
    breaks: ['liveness'],
    weather: {
      hasInitialMembers: true,
      checksIncarnation: true,
      faults: { kinds: ['interrupted-readmission'], everyMs: [2000, 6000] },
    },
    nodes: 5,
  },
];
