import type { NodeId } from '../core/entry.js';
import { maxLagMs } from '../core/freshness.js';
import type { CoreStatus } from '../core/status.js';
import type { PeerConnection } from './peers.js';

/** A peer may connect before this node knows it as a member, so others are only forgotten beyond this number. */
const maxLinks = 1024;

/**
 * Finds followers that hear their leader, but cannot connect to it, for example behind a firewall. They store entries, but
 * forward neither reads nor writes. Each side sees that from its own connections, so the other side may run any version.
 */
export class OneWayLinks {
  /** `isInbound`: the peer's connection to this node is open. `changedAt`: either direction last opened or closed. */
  private readonly links = new Map<NodeId, { isInbound: boolean; changedAt: number }>();

  constructor(
    private readonly now: () => number,
    private readonly isPeer: (id: NodeId) => boolean,
  ) {}

  inboundChanged(peer: NodeId, isInbound: boolean): void {
    if (this.links.get(peer)?.isInbound !== isInbound) this.record(peer, isInbound);
  }

  outboundChanged(peer: NodeId): void {
    this.record(peer, this.links.get(peer)?.isInbound ?? false);
  }

  /** A follower reports itself, and a leader its followers. A reconnect is too brief to be reported. */
  cutOff(status: CoreStatus, connections: readonly PeerConnection[]): NodeId[] {
    return connections.flatMap(({ id, connected }) => {
      const { isInbound = false, changedAt = -Infinity } = this.links.get(id) ?? {};
      if (this.now() - changedAt <= maxLagMs(status.timing)) return [];
      if (id === status.leader) return connected ? [] : status.id;
      // A new member dials only when it has the configuration.
      const { match = 0 } = status.peers.find((peer) => peer.id === id) ?? {};
      return connected && !isInbound && match >= status.configuration.index ? id : [];
    });
  }

  private record(peer: NodeId, isInbound: boolean): void {
    if (this.links.size >= maxLinks) {
      for (const id of this.links.keys()) if (!this.isPeer(id)) this.links.delete(id);
    }
    this.links.set(peer, { isInbound, changedAt: this.now() });
  }
}
