import type { Message, NodeId, Term } from '@quorate/raft';
import type { Journal } from '../journal.js';
import { rules } from './rules.js';
import type { Step, Subject } from './subject.js';

/** Checks terms, votes and leaders (paper §5.1, §5.2). */
export class Elections {
  /** The leader of each cluster and term. */
  private readonly leaders = new Map<string, Subject>();
  /** The vote of each volume in each term, as reported to other nodes. */
  private readonly votes = new Map<string, NodeId>();
  /** The highest term of each volume in which it has sent a vote or an acknowledgement. */
  private readonly promisedTerms = new Map<string, Term>();

  constructor(private readonly journal: Journal) {}

  started({ id, core, volume }: Subject): void {
    const promised = this.promisedTerms.get(volume.incarnation) ?? 0;
    if (core.term >= promised || volume.rolledBackFrom !== null) return;
    this.journal.violate(
      rules.termsRise,
      `${id} starts in term ${core.term}, but has already responded in term ${promised}`,
    );
  }

  stepped({ subject, before }: Step): void {
    const { id, core } = subject;
    if (core.term < before.term) {
      this.journal.violate(
        rules.termsRise,
        `the term of ${id} changed from ${before.term} to ${core.term}`,
      );
    }
    if (core.role !== 'leader') return;
    const key = `${subject.volume.clusterId} ${core.term}`;
    const leader = this.leaders.get(key);
    if (leader === undefined || isOfLostFounder(leader)) {
      this.leaders.set(key, subject);
      this.journal.counts.electionsWon++;
      this.voted(subject, core.term, id);
    } else if (leader !== subject) {
      const other = leader.id === id ? 'an earlier process of it' : leader.id;
      this.journal.violate(
        rules.electionSafety,
        `${id} leads term ${core.term}, and so does ${other}`,
      );
    }
  }

  sent(subject: Subject, to: NodeId, message: Message): void {
    if (message.type === 'vote-request' && !message.preVote) {
      this.voted(subject, message.term, subject.id);
    } else if (message.type === 'vote-response' && !message.preVote && message.refusal === null) {
      this.voted(subject, message.term, to);
    } else if (message.type === 'append-response' && message.match !== null) {
      this.promised(subject, message.term);
    }
  }

  private voted(subject: Subject, term: Term, candidate: NodeId): void {
    const { incarnation, image } = subject.volume;
    const key = `${incarnation} ${term}`;
    const earlier = this.votes.get(key) ?? candidate;
    this.votes.set(key, candidate);
    if (earlier !== candidate) {
      const detail = `${incarnation} votes for ${earlier} and ${candidate} in term ${term}`;
      this.journal.violate(rules.oneVote, detail);
    }
    const { hardState } = image;
    const isOnDisk = hardState.term > term || hardState.votedFor === candidate;
    if (!isOnDisk) {
      const detail = `${incarnation} sends a vote for ${candidate} in term ${term}, but its disk has term ${hardState.term} with vote ${hardState.votedFor}`;
      this.journal.violate(rules.durableFirst, detail);
    }
    this.promised(subject, term);
  }

  private promised({ volume: { incarnation, image } }: Subject, term: Term): void {
    this.promisedTerms.set(incarnation, Math.max(term, this.promisedTerms.get(incarnation) ?? 0));
    if (image.hardState.term >= term) return;
    const detail = `${incarnation} responds in term ${term}, but its disk has term ${image.hardState.term}`;
    this.journal.violate(rules.durableFirst, detail);
  }
}

/**
 * The leader had lost its volume before any other node knew its cluster. It may bootstrap the cluster again (see
 * logs.ts).
 */
function isOfLostFounder({ volume, core }: Subject): boolean {
  return volume.isLost && core.commitIndex === 0;
}
