import type { LocalIdentity } from '../transport/hello-parts.js';
import type { Driver } from '../driver/driver.js';
import type { ClusterIdentity } from './cluster-identity.js';
import type { Notes } from './notes.js';

/**
 * Exchanges in each handshake what the members have acknowledged. So a node learns that its volume was rolled back before
 * it receives any message from a peer that can see it (core/rollback.ts).
 */
export class RollbackWatch {
  constructor(
    private readonly driver: Driver,
    private readonly identity: ClusterIdentity,
    private readonly notes: Notes,
  ) {}

  /** The fields for this node's handshakes. */
  get report(): Pick<LocalIdentity, 'acknowledged' | 'isRolledBack'> {
    const { acknowledged, rollback } = this.driver.core;
    return { acknowledged, isRolledBack: rollback !== null };
  }

  /** A peer has dialled this node. */
  greeted({ nodeId: peer, clusterId, acknowledged = [] }: LocalIdentity): void {
    const { id, incarnation, clusterId: own } = this.identity;
    if (own !== null && own !== clusterId) return;
    const seen = acknowledged.find(
      (each) => each.nodeId === id && each.incarnation === incarnation,
    );
    if (seen !== undefined) this.driver.step({ type: 'acknowledged', peer, seen });
  }

  /** A peer has accepted a connection from this node. */
  answered(peer: LocalIdentity): void {
    this.greeted(peer);
    if (peer.isRolledBack === true) {
      this.driver.step({ type: 'peer-rolled-back', peer: peer.nodeId });
    }
  }

  /** Call this after each step of the core. */
  stepped(): void {
    const { rollback } = this.driver.core;
    if (rollback !== this.notes.current.rollback) this.notes.change({ rollback });
  }
}
