import { everyMember, isVoter } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import type { RaftCore } from '../../core/raft-core.js';
import type { Claimant } from '../../storage/log-store.js';
import { howToMove } from '../../transport/handshake.js';
import type { LocalIdentity, HelloTarget, InitialMember } from '../../transport/hello-parts.js';
import type { ClusterIdentity } from '../cluster-identity.js';
import type { Notes } from '../notes.js';
import type { Driver } from '../../node/driver.js';
import type { Clock } from '../../node/options.js';
import type { RepeatFilter } from '../../node/watching/repeat-filter.js';
import { howToForget } from './obstacle.js';
import type { Reply } from './rule.js';

/** Time between two rounds of probes, in milliseconds. */
const roundMs = 1000;
/** Further claimants are not stored. They repeat their claims every second. */
const maxClaimants = 32;

export interface FoundingClaimsParts {
  readonly identity: Pick<ClusterIdentity, 'id' | 'incarnation' | 'clusterId'>;
  readonly initialMembers: readonly InitialMember[];
  readonly core: Pick<RaftCore, 'configuration' | 'isBlank'>;
  readonly driver: Pick<Driver, 'step' | 'tell'>;
  readonly notes: Notes;
  readonly reasons: Pick<RepeatFilter, 'isNew'>;
  readonly clock: Pick<Clock, 'setTimer'>;
  /** Asks which node answers at an address. Calls `done` once, after this call has returned. */
  probe(address: string, done: (reply: Reply) => void): void;
}

/**
 * Keeps two clusters from serving under the same names. A node neither serves nor founds a cluster while it knows a
 * claimant: a member of another cluster that has dialled it as one of its own. A node that is alone in its cluster also
 * asks the other members in its list. Claimants are stored, and are forgotten when they have left their cluster.
 *
 * A member of a cluster without a leader may be a leftover machine. It is a claimant only for a blank node, and for a
 * founder that is the only voter. All others refuse and report it.
 */
export class FoundingClaims {
  private wasBlank: boolean;
  private isRetired = false;
  private isStopped = true;
  private readonly probing = new Set<string>();
  private cancelTimer: (() => void) | null = null;

  constructor(private readonly parts: FoundingClaimsParts) {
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
      `If the second cluster is gone for good, ${howToForget(id, otherCluster)}.`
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
    else if (!core.isBlank && !this.isRetired && this.isStranger(from)) this.report(from);
  }

  private get claimants(): readonly Claimant[] {
    return this.parts.notes.current.claimants;
  }

  private isStranger({ clusterId, founding }: LocalIdentity): boolean {
    return clusterId !== this.parts.identity.clusterId && founding === undefined;
  }

  /** A cluster with a leader takes writes, so this node must not. Without one, only a cluster founded by mistake stops. */
  private isRival(node: LocalIdentity): boolean {
    return this.isStranger(node) && (node.hasLeader === true || this.mayBeEmptiedFounder);
  }

  /**
   * A single node founds a cluster at any start with an empty volume. Several voters were set up on purpose, and so was a
   * restored or recovered cluster. A node that joins sees earlier configurations in its log, but is not their only voter.
   */
  private get mayBeEmptiedFounder(): boolean {
    const { identity, core } = this.parts;
    const { configuration } = core;
    if (configuration.restored !== undefined || configuration.recovery !== undefined) return false;
    return everyMember(configuration)
      .filter(({ id }) => isVoter(configuration, id))
      .every(({ incarnation }) => incarnation === identity.incarnation);
  }

  private report({ nodeId: peer, clusterId, address }: LocalIdentity): void {
    if (clusterId === null) return;
    const { identity, driver, reasons } = this.parts;
    const message =
      `${peer} at ${address ?? 'an unknown address'} belongs to another cluster, ${clusterId}, which also has a member ${identity.id}. ` +
      `That cluster has no leader, so ${identity.id} refuses ${peer} and keeps serving. It stops if that cluster elects one. ` +
      `Stop that ${peer}. Keep its volume if you need its data: this cluster may not have it.`;
    if (reasons.isNew(message)) driver.tell({ type: 'stranger-refused', peer, clusterId, message });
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
