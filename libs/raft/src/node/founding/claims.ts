import type { NodeId } from '../../core/entry.js';
import type { RaftCore } from '../../core/raft-core.js';
import type { Claimant } from '../../storage/log-store.js';
import { howToMove } from '../../transport/handshake.js';
import type { HelloTarget, InitialMember, LocalIdentity } from '../../transport/transport.js';
import type { ClusterIdentity } from '../cluster/cluster-identity.js';
import type { Notes } from '../cluster/notes.js';
import type { Driver } from '../driver.js';
import type { Clock } from '../options.js';
import type { Reply } from './rule.js';

/** Time between two rounds of probes, in milliseconds. */
const roundMs = 1000;
/** Further claimants are not stored. They repeat their claims every second. */
const maxClaimants = 32;

export interface ClaimsParts {
  readonly identity: Pick<ClusterIdentity, 'id' | 'incarnation' | 'clusterId'>;
  readonly initialMembers: readonly InitialMember[];
  readonly core: Pick<RaftCore, 'configuration' | 'isBlank'>;
  readonly driver: Pick<Driver<unknown>, 'step' | 'tell'>;
  readonly notes: Notes;
  readonly clock: Pick<Clock, 'setTimer'>;
  /** Asks which node answers at an address. Calls `done` once, after this call has returned. */
  probe(address: string, done: (reply: Reply) => void): void;
}

/**
 * Keeps two clusters from serving under the same names. A node neither serves nor founds a cluster while it knows a
 * claimant: a member of another cluster that has dialled it as one of its own. A node that is alone in its cluster also
 * asks the other members in its list. Claimants are stored, and are forgotten when they have left their cluster.
 */
export class Claims {
  private wasBlank: boolean;
  private isRetired = false;
  private isStopped = true;
  private readonly probing = new Set<string>();
  private cancelTimer: (() => void) | null = null;

  constructor(private readonly parts: ClaimsParts) {
    this.wasBlank = parts.core.isBlank;
  }

  /** The id of a cluster that claims this node; null if none is known. */
  get otherCluster(): string | null {
    return this.claimants[0]?.clusterId ?? null;
  }

  /** Why this member of a cluster does not serve, and what to do; null if it serves. */
  get conflict(): string | null {
    const { otherCluster } = this;
    if (otherCluster === null || !this.isRetired) return null;
    const { id } = this.parts.identity;
    const others = this.claimants.map(({ nodeId }) => nodeId).join(' and ');
    return (
      `${id} does not serve, because there is a second cluster, ${otherCluster}, with ${others}. Decide whose data to keep. ` +
      `${howToMove(id, otherCluster)}. To keep the cluster of ${id}, stop ${others}, and start each with an empty volume. ` +
      `If the second cluster is gone for good, stop ${id}, delete notes.json in its volume, and start it.`
    );
  }

  /** Call this when the driver runs, before it gets a message or a call. */
  start(): void {
    this.isStopped = false;
    this.configured();
  }

  stop(): void {
    this.isStopped = true;
    this.cancelTimer?.();
  }

  /** The members of this node's cluster have changed. */
  configured(): void {
    const { core, identity } = this.parts;
    const hasJoined = this.wasBlank && !core.isBlank;
    this.wasBlank = core.isBlank;
    const isOther = ({ clusterId }: Claimant) => core.isBlank || clusterId !== identity.clusterId;
    this.store(hasJoined ? [] : this.claimants.filter(isOther));
  }

  /** Another node has identified itself. `to` is the node that it expects here; null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    const { identity, core } = this.parts;
    if (to?.nodeId !== identity.id) return;
    const isClaim = core.isBlank ? to.incarnation !== identity.incarnation : this.isRival(from);
    if (isClaim) this.add(from);
  }

  private get claimants(): readonly Claimant[] {
    return this.parts.notes.current.claimants;
  }

  /**
   * A restored or recovered cluster replaces an old one on purpose. A leftover member of the old one must not stop it,
   * unless the old cluster works again.
   */
  private isRival({ clusterId, founding, hasLeader = false }: LocalIdentity): boolean {
    const { identity, core } = this.parts;
    if (clusterId === identity.clusterId || founding !== undefined) return false;
    const { restored, recovery } = core.configuration;
    return hasLeader || (restored === undefined && recovery === undefined);
  }

  private add({ nodeId, clusterId, address }: LocalIdentity): void {
    if (clusterId === null) return;
    const claimant = { nodeId, clusterId, address: address ?? null };
    const at = this.claimants.findIndex((each) => each.nodeId === nodeId);
    if (at !== -1) this.store(this.claimants.with(at, claimant));
    else if (this.claimants.length < maxClaimants) this.store([...this.claimants, claimant]);
  }

  private store(claimants: readonly Claimant[]): void {
    if (this.isStopped) return;
    const { core, driver, notes } = this.parts;
    notes.change({ claimants });
    this.probeLater();
    const isRetired = claimants.length > 0 && !core.isBlank;
    if (isRetired === this.isRetired) return;
    this.isRetired = isRetired;
    const { otherCluster: clusterId, conflict: message } = this;
    if (clusterId === null || message === null) driver.tell({ type: 'second-cluster-gone' });
    else driver.tell({ type: 'founded-twice', clusterId, message });
    driver.step({ type: 'retire', isRetired });
  }

  /** The other members in the list, while this node is alone in its cluster. */
  private get missingMembers(): readonly InitialMember[] {
    const { core, identity, initialMembers } = this.parts;
    const { members } = core.configuration;
    const isAlone = members.length === 1 && members[0]?.id === identity.id;
    return isAlone ? initialMembers.filter(({ id }) => id !== identity.id) : [];
  }

  /** The probe of an emptied node also asks the claimant to take it back: see `Readmission`. */
  private probeLater(): void {
    if (this.cancelTimer !== null || this.claimants.length + this.missingMembers.length === 0) {
      return;
    }
    this.cancelTimer = this.parts.clock.setTimer(roundMs, () => {
      this.cancelTimer = null;
      for (const { nodeId, address } of this.claimants) this.probe(nodeId, address);
      for (const { id, address } of this.missingMembers) this.probe(id, address);
      this.probeLater();
    });
  }

  private probe(id: NodeId, address: string | null): void {
    if (address === null || this.probing.has(address)) return;
    this.probing.add(address);
    this.parts.probe(address, (reply) => {
      this.probing.delete(address);
      if ('identity' in reply && reply.identity.nodeId === id) this.answered(reply.identity);
    });
  }

  private answered(node: LocalIdentity): void {
    const hasLeft = ({ nodeId, clusterId }: Claimant) =>
      nodeId === node.nodeId && clusterId !== node.clusterId;
    const isListed = this.missingMembers.some(({ id }) => id === node.nodeId);
    if (isListed && node.clusterId !== null && this.isRival(node)) this.add(node);
    else this.store(this.claimants.filter((each) => !hasLeft(each)));
  }
}
