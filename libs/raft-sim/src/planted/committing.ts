import { type Effects, type Input, isVoter, RaftCore } from '@quorate/raft/internals';
import { BrokenCore, reached, withCore } from './broken-core.js';
import type { Planted } from './planted.js';
import { lostDisks } from './conditions.js';

/** Answers must wait for stable storage (paper figure 2). */
class AnswersBeforeTheSync extends RaftCore {
  override step(now: number, input: Input): Effects {
    const effects = super.step(now, input);
    effects.messages = effects.messages.map((outbound) => ({ ...outbound, after: 0 }));
    return effects;
  }
}

/** A leader may only count its own disk after its write has completed. */
class CountsItsOwnWriteTooSoon extends BrokenCore {
  override step(now: number, input: Input): Effects {
    this.raft.disk.durableIndex = this.raft.log.lastIndex;
    return super.step(now, input);
  }
}

/** Commits an entry of an earlier term as soon as a majority has it (paper figure 8, logcabin#44). */
class CountsOlderTerms extends BrokenCore {
  override step(now: number, input: Input): Effects {
    const { raft } = this;
    if (isVoter(raft.configuration, raft.id)) {
      raft.commitTo(reached(raft, (id) => isVoter(raft.configuration, id)));
    }
    return super.step(now, input);
  }
}

/** Counts learners, too. A majority of all members may contain no majority of voters. */
class CountsLearners extends BrokenCore {
  override step(now: number, input: Input): Effects {
    const { raft } = this;
    const index = reached(raft, () => true);
    if (raft.log.termAt(index) === raft.term) raft.commitTo(index);
    return super.step(now, input);
  }
}

/** Counts an emptied node as if it still had its data. */
class CountsImpostors extends BrokenCore {
  override step(now: number, input: Input): Effects {
    this.raft.isImpostor = () => false;
    return super.step(now, input);
  }
}

/** A leader that is not a voter counts its own disk (thesis §4.2.2). */
class CountsItselfAlways extends BrokenCore {
  override step(now: number, input: Input): Effects {
    const { raft } = this;
    if (!isVoter(raft.configuration, raft.id)) {
      const index = reached(raft, (id) => isVoter(raft.configuration, id));
      if (raft.log.termAt(index) === raft.term) raft.commitTo(index);
    }
    return super.step(now, input);
  }
}

/** Sends its whole commit index to followers, which accept it without knowing that their logs match up to there. */
class SpreadsItsWholeCommit extends BrokenCore {
  override step(now: number, input: Input): Effects {
    const message = input.type === 'message' ? input.message : null;
    if (message?.type === 'heartbeat' && message.term >= this.term) {
      this.raft.commitTo(message.commit);
    }
    const effects = super.step(now, input);
    effects.messages = effects.messages.map((outbound) =>
      outbound.message.type === 'heartbeat'
        ? { ...outbound, message: { ...outbound.message, commit: this.commitIndex } }
        : outbound,
    );
    return effects;
  }
}

/** Faults in deciding what is committed (paper §5.3, §5.4.2). */
export const commitFaults: readonly Planted[] = [
  {
    name: 'answers-before-the-sync',
    what: 'sends votes and acknowledgements before they are durable',
    product: withCore(AnswersBeforeTheSync),
    breaks: ['durableFirst'],
  },
  {
    name: 'counts-its-own-write-too-soon',
    what: 'a leader counts itself before its own write is durable',
    product: withCore(CountsItsOwnWriteTooSoon),
    breaks: ['majorityCommit'],
  },
  {
    name: 'counts-older-terms',
    what: 'commits an entry of an earlier term by counting its copies',
    product: withCore(CountsOlderTerms),
    breaks: ['ownTermCommit'],
  },
  {
    name: 'counts-learners',
    what: 'counts learners for the majority',
    product: withCore(CountsLearners),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'counts-impostors',
    what: 'counts an emptied node as if it still had its data',
    product: withCore(CountsImpostors),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'counts-itself-always',
    what: 'a leader that is not a voter counts itself',
    product: withCore(CountsItselfAlways),
    breaks: ['majorityCommit'],
    weather: lostDisks,
  },
  {
    name: 'spreads-its-whole-commit',
    what: 'makes followers commit entries that may differ from its own',
    product: withCore(SpreadsItsWholeCommit),
    breaks: ['stateMachineSafety', 'leaderCompleteness', 'appliedInOrder'],
  },
];
