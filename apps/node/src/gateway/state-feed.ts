import type { Role } from '@quorate/contract';
import type { RaftEvent, RaftNode, RaftStatus } from '@quorate/raft';
import type { NodeSocket } from './node-socket.js';

/** Limits the messages of one update, so that a backlog stays in the node's event ring and not in a socket's buffer. */
const CHANGES_PER_UPDATE = 6;
const EVENTS_PER_UPDATE = 500;

type State = Pick<RaftStatus, 'id' | 'role' | 'term' | 'commitIndex'>;

/** Sends `role`, `term` and `commit-index` to one client. Replays the node's events, because sampling would miss a brief candidacy. */
export class StateFeed {
  #seq: number;
  #role: Role | null = null;
  #term = -1;
  #commitIndex = -1;

  constructor(
    private readonly socket: Pick<NodeSocket, 'emit'>,
    private readonly node: Pick<RaftNode<unknown>, 'lastEventSeq' | 'eventsAfter'>,
  ) {
    this.#seq = node.lastEventSeq;
  }

  /** Takes the node's current state. The first call sends all three values. */
  update({ id, role, term, commitIndex }: State): void {
    let changes = 0;
    for (const event of this.node.eventsAfter(this.#seq, EVENTS_PER_UPDATE).events) {
      if (changes >= CHANGES_PER_UPDATE) break;
      this.#seq = event.seq;
      if (this.#sendTerm(id, termAfter(event) ?? this.#term)) changes++;
      if (event.type === 'role-changed' && this.#sendRole(id, event.role)) changes++;
    }
    if (this.#seq === this.node.lastEventSeq) {
      this.#sendTerm(id, term);
      this.#sendRole(id, role);
    }
    if (commitIndex === this.#commitIndex) return;
    this.#commitIndex = commitIndex;
    this.socket.emit('commit-index', { node: id, commitIndex });
  }

  #sendTerm(node: string, term: number): boolean {
    if (term <= this.#term) return false;
    this.#term = term;
    this.socket.emit('term', { node, term });
    return true;
  }

  #sendRole(node: string, role: Role): boolean {
    if (role === this.#role) return false;
    this.#role = role;
    this.socket.emit('role', { node, role });
    return true;
  }
}

/** A term that the node has reached after this event. A pre-vote or an ignored candidate names a term that it may never enter. */
function termAfter(event: RaftEvent): number | null {
  switch (event.type) {
    case 'role-changed':
    case 'leader-changed':
    case 'election-timeout':
    case 'rolled-back':
      return event.term;
    case 'election-started':
      return event.preVote ? null : event.term;
    case 'vote-cast': {
      const isIgnored = event.refusal === 'leader-alive' || event.refusal === 'not-a-member';
      return event.preVote || isIgnored ? null : event.term;
    }
    default:
      return null;
  }
}
