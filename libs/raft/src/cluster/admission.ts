import type { LogIndex } from '../core/entry.js';
import type { Message } from '../core/message.js';
import type { Received } from '../transport/transport.js';
import type { Driver } from '../driver/driver.js';
import { messageOf } from '../any-error.js';
import type { EventRing } from '../driver/observability/event-ring.js';
import type { ClusterIdentity } from './cluster-identity.js';

/**
 * Passes on only messages of this node's own cluster. A blank node joins the cluster of the first leader or candidate
 * that sends it a message. It stores the cluster's id before it answers, because its vote counts in that cluster only.
 */
export class Admission {
  constructor(
    private readonly identity: ClusterIdentity,
    private readonly driver: Pick<Driver, 'receive' | 'appliedIndex'>,
    private readonly events: Pick<EventRing, 'push'>,
  ) {}

  received(received: Received): void {
    const { from: peer, clusterId, message } = received;
    const own = this.identity.clusterId;
    if (clusterId === own) {
      this.driver.receive(received);
    } else if (own !== null) {
      const reason = `it belongs to the cluster ${clusterId}, not to ${own}`;
      this.events.push({ type: 'bad-message', peer, reason });
    } else if (message.type === 'vote-request' && message.preVote) {
      // A pre-vote is no promise, so the node stays blank.
      this.driver.receive(received);
    } else if (this.identity.isFree && isForMember(message, this.driver.appliedIndex)) {
      void this.adoptedBy(received);
    }
    // A blank node drops all other messages. Leaders and candidates repeat theirs.
  }

  private async adoptedBy(received: Received): Promise<void> {
    const { clusterId } = received;
    try {
      await this.identity.adopt(clusterId);
    } catch (error) {
      this.events.push({ type: 'adoption-failed', clusterId, error: messageOf(error) });
      return;
    }
    this.events.push({ type: 'adopted', clusterId });
    this.driver.receive(received);
  }
}

/**
 * Whether only leaders and candidates send this message. They send it only to volumes in their configuration, because
 * the handshake compares the incarnation.
 * @param restoredIndex the index at which this node has the data of a backup, or 0. The sender's log must reach it.
 * Otherwise this node would take the sender's entries for ones that it has already applied.
 */
function isForMember(message: Message, restoredIndex: LogIndex): boolean {
  switch (message.type) {
    case 'append-request':
      return message.prevIndex >= restoredIndex;
    case 'heartbeat':
      return message.known >= restoredIndex;
    case 'snapshot-request':
      return message.snapshot.index >= restoredIndex;
    case 'vote-request':
      return message.lastIndex >= restoredIndex;
    default:
      return false;
  }
}
