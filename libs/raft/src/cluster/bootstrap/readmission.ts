import { messageOf } from '../../any-error.js';
import { findMember, type Member } from '../../core/configuration.js';
import type { LogIndex, NodeId } from '../../core/entry.js';
import { RaftError } from '../../errors.js';
import type { Driver } from '../../driver/driver.js';
import { RepeatFilter } from '../../driver/observability/repeat-filter.js';
import { asksToReturn } from '../../transport/handshake.js';
import type { HelloTarget, LocalIdentity } from '../../transport/hello-parts.js';
import type { ClusterIdentity } from '../cluster-identity.js';
import type { Membership } from '../membership.js';
import type { Peers } from '../peers.js';

/** A node probes the others every second. After this number of probes, a follower asks the leader to add it again. */
const probesBeforeFollower = 3;

/**
 * Adds members again that have lost their volume. Such a node has a new volume and a list of initial members. It probes
 * the listed members, and the members that have dialled it. It joins like any new server, but only if its old volume is not in use.
 */
export class Readmission {
  private readonly underWay = new Set<NodeId>();
  /** How often each emptied member has probed this follower. */
  private readonly probes = new Map<NodeId, number>();
  private readonly reasons: RepeatFilter;

  constructor(
    private readonly driver: Driver,
    private readonly identity: Pick<ClusterIdentity, 'clusterId'>,
    private readonly peers: Pick<Peers, 'isConnected' | 'probe'>,
    private readonly membership: Pick<Membership, 'add'>,
  ) {
    this.reasons = new RepeatFilter(() => driver.clock.now());
  }

  /** Another node has identified itself. `to` is null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    const { configuration } = this.driver.core;
    const member = findMember(configuration, from.nodeId);
    if (to !== null || member === undefined || member.incarnation === from.incarnation) return;
    // A node with an empty log can have this cluster's id already, if it has voted for a candidate. The candidate's
    // configuration contained the new volume, but was never committed.
    const isFree = from.clusterId === null || from.clusterId === this.identity.clusterId;
    if (!isFree || !asksToReturn(from) || this.underWay.has(member.id)) return;
    if (this.isResponsible(member.id)) void this.takeBack(member, from, configuration.index);
  }

  /**
   * Whether this node handles the request. Normally the leader does. A follower only does if the leader has not
   * reacted: the leader may not be in the node's list.
   */
  private isResponsible(prober: NodeId): boolean {
    const { leader } = this.driver.core;
    if (leader === null || leader === this.driver.id) return leader !== null;
    const probes = (this.probes.get(prober) ?? 0) + 1;
    this.probes.set(prober, probes);
    return probes > probesBeforeFollower;
  }

  /** Replaces the member's old volume by that of `emptied`, if the configuration still has the index `expectedIndex`. */
  private async takeBack(
    member: Member,
    emptied: LocalIdentity,
    expectedIndex: LogIndex,
  ): Promise<void> {
    const { id, address, role, promote } = member;
    this.probes.delete(id);
    this.underWay.add(id);
    try {
      if (this.peers.isConnected(id) || (await this.answersWithOldVolume(member))) {
        this.refuse(
          id,
          `${id} still runs with its old volume at ${address}: give the new node a different id, or stop the old node to replace it`,
        );
        return;
      }
      this.driver.tell({ type: 'taking-back', peer: id });
      const learner = role === 'learner' && !promote;
      await this.membership.add(
        { id, address: emptied.address ?? address, learner },
        { expectedIndex },
      );
    } catch (error) {
      // Another member has added the node already, or the node's next probe is compared with the new configuration.
      const isOutdated = error instanceof RaftError && error.code === 'configuration-changed';
      if (!isOutdated) this.refuse(id, messageOf(error));
    } finally {
      this.underWay.delete(id);
    }
  }

  private async answersWithOldVolume({ address, incarnation }: Member): Promise<boolean> {
    const reply = await this.peers.probe(address);
    return 'identity' in reply && reply.identity.incarnation === incarnation;
  }

  private refuse(peer: NodeId, reason: string): void {
    if (this.reasons.isNew(reason)) this.driver.tell({ type: 'not-taken-back', peer, reason });
  }
}
