import { everyMember, findMember } from './configuration.js';
import type { LogIndex, NodeId, Term } from './entry.js';
import type { RaftLog } from './log.js';
import type { Message } from './message.js';

/** The term and the entry that a member is known to have stored. If its volume later lacks them, it was rolled back. */
export interface Acknowledged {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly term: Term;
  /** The index of a committed entry. Uncommitted entries prove nothing, because a leader may replace them. */
  readonly index: LogIndex;
  /** The term of that entry; 0 if it is unknown. */
  readonly entryTerm: Term;
}

interface Stored {
  readonly incarnation: string;
  term: Term;
  index: LogIndex;
}

/**
 * What the other members have stored, as far as this process has seen it. It outlasts a leadership, because a leader
 * often loses its quorum while a member is being restored.
 */
export class Acknowledgements {
  private readonly stored = new Map<NodeId, Stored>();

  constructor(private readonly log: RaftLog) {}

  /** Records what a message proves about the disk of its sender. */
  received(from: NodeId, incarnation: string, message: Message): void {
    if (!hasDurableTerm(message)) return;
    const stored = this.of(from);
    if (stored?.incarnation !== incarnation) return;
    stored.term = Math.max(stored.term, message.term);
    if (message.type === 'heartbeat') stored.index = Math.max(stored.index, message.commit);
  }

  /** The member has acknowledged the entry at `index`, and that entry is committed. */
  committed(id: NodeId, index: LogIndex): void {
    const stored = this.of(id);
    if (stored !== undefined) stored.index = Math.max(stored.index, index);
  }

  /** @param commitIndex this node's commit index. Only up to that index is the local log known to hold the committed entries. */
  list(commitIndex: LogIndex): Acknowledged[] {
    return everyMember(this.log.configuration).flatMap(({ id: nodeId }) => {
      const stored = this.stored.get(nodeId);
      if (stored === undefined) return [];
      const entryTerm = this.log.termAt(Math.min(stored.index, commitIndex)) ?? 0;
      return { nodeId, ...stored, entryTerm };
    });
  }

  private of(id: NodeId): Stored | undefined {
    const incarnation = findMember(this.log.configuration, id)?.incarnation;
    if (incarnation !== undefined && this.stored.get(id)?.incarnation !== incarnation) {
      this.stored.set(id, { incarnation, term: 0, index: 0 });
    }
    return incarnation === undefined ? undefined : this.stored.get(id);
  }
}

/** Whether the sender has stored the term of the message before it sent it. */
function hasDurableTerm(message: Message): boolean {
  switch (message.type) {
    case 'heartbeat':
    case 'append-request':
      return true;
    case 'append-response':
      return message.match !== null;
    case 'snapshot-response':
      return message.done;
    case 'vote-request':
      return !message.preVote;
    case 'vote-response':
      return !message.preVote && message.refusal === null;
    default:
      return false;
  }
}
