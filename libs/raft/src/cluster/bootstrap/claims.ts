import { everyMember, isVoter } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import { sleep } from '../../driver/clock.js';
import type { Driver } from '../../driver/driver.js';
import { RepeatFilter } from '../../driver/observability/repeat-filter.js';
import type { Claimant } from '../../storage/log-store.js';
import { howToMove } from '../../transport/handshake.js';
import type { HelloTarget, InitialMember, LocalIdentity } from '../../transport/hello-parts.js';
import type { ClusterIdentity } from '../cluster-identity.js';
import type { Notes } from '../notes.js';
import type { Peers } from '../peers.js';
import { howToForget } from './obstacle.js';

/** Time between two rounds of probes, in milliseconds. */
const roundMs = 1000;
/** Further claimants are not stored. They repeat their claims every second. */
const maxClaimants = 32;

/**
 * Keeps two clusters from serving under the same names. A node neither serves nor bootstraps a cluster while it knows a
 * claimant: a member of another cluster that has dialled it as one of its own. A node that is alone in its cluster also
 * asks the other members in its list. Claimants are stored, and are forgotten when they have left their cluster.
 *
 * A member of a cluster without a leader may be a leftover machine. It is a claimant only for a blank node, and for a
 * node that has bootstrapped its cluster and is the only voter. All others reject and report it.
 */
export class BootstrapClaims {
  private wasBlank: boolean;
  private isRetired = false;
  private isStarted = false;
  private readonly stopped = new AbortController();
  private runsRounds = false;
  /** The addresses whose probe has not ended. */
  private readonly probing = new Set<string>();
  private readonly reasons: RepeatFilter;

  constructor(
    private readonly initialMembers: readonly InitialMember[],
    private readonly driver: Driver,
    private readonly identity: ClusterIdentity,
    private readonly peers: Peers,
    private readonly notes: Notes,
  ) {
    this.wasBlank = driver.core.isBlank;
    this.reasons = new RepeatFilter(() => driver.clock.now());
  }

  /** The id of a cluster that claims this node; null if none is known. */
  get otherCluster(): string | null {
    return this.claimants[0]?.clusterId ?? null;
  }

  /** Why this member of a cluster does not serve, and what to do; null if it serves. */
  get conflict(): string | null {
    const { otherCluster } = this;
    if (otherCluster === null || !this.isRetired) return null;
    const { id } = this.identity;
    const others = this.claimants.map(({ nodeId }) => nodeId).join(' and ');
    return (
      `${id} does not serve, because there is a second cluster, ${otherCluster}, with ${others}. Decide whose data to keep. ` +
      `${howToMove(id, otherCluster)}. To keep the cluster of ${id}, stop ${others}, keep copies of their volumes, and start each with an empty volume. ` +
      `If the second cluster is permanently gone, ${howToForget(id, otherCluster)}.`
    );
  }

  /** Call this when the driver runs, before it gets a message or a call. */
  start(): void {
    this.isStarted = true;
    this.configured();
  }

  stop(): void {
    this.stopped.abort();
  }

  /** The members of this node's cluster have changed. */
  configured(): void {
    const { isBlank } = this.driver.core;
    const hasJoined = this.wasBlank && !isBlank;
    this.wasBlank = isBlank;
    const isOther = ({ clusterId }: Claimant) => isBlank || clusterId !== this.identity.clusterId;
    this.store(hasJoined ? [] : this.claimants.filter(isOther));
  }

  /** Another node has identified itself. `to` is the node that it expects here; null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    const { id, incarnation } = this.identity;
    const { isBlank } = this.driver.core;
    if (to?.nodeId !== id) return;
    const isClaim = isBlank ? to.incarnation !== incarnation : this.isRival(from);
    if (isClaim) this.add(from);
    else if (!isBlank && !this.isRetired && this.isStranger(from)) this.report(from);
  }

  private get claimants(): readonly Claimant[] {
    return this.notes.current.claimants;
  }

  private isStranger({ clusterId, founding }: LocalIdentity): boolean {
    return clusterId !== this.identity.clusterId && founding === undefined;
  }

  /** A cluster with a leader takes writes, so this node must not. Without one, only a cluster bootstrapped by mistake stops. */
  private isRival(node: LocalIdentity): boolean {
    return this.isStranger(node) && (node.hasLeader === true || this.mayBeEmptiedFounder);
  }

  /**
   * A single node bootstraps a cluster at any start with an empty volume. Several voters were set up on purpose, and so was a
   * restored or recovered cluster. A node that joins sees earlier configurations in its log, but is not their only voter.
   */
  private get mayBeEmptiedFounder(): boolean {
    const { configuration } = this.driver.core;
    if (configuration.restored !== undefined || configuration.recovery !== undefined) return false;
    return everyMember(configuration)
      .filter(({ id }) => isVoter(configuration, id))
      .every(({ incarnation }) => incarnation === this.identity.incarnation);
  }

  private report({ nodeId: peer, clusterId, address }: LocalIdentity): void {
    if (clusterId === null) return;
    const { identity, driver, reasons } = this;
    const message =
      `${peer} at ${address ?? 'an unknown address'} belongs to another cluster, ${clusterId}, which also has a member ${identity.id}. ` +
      `That cluster has no leader, so ${identity.id} rejects ${peer} and keeps serving. It stops if that cluster elects one. ` +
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
    if (!this.isStarted || this.stopped.signal.aborted) return;
    const { driver, notes } = this;
    notes.change({ claimants });
    if (!this.runsRounds) void this.runRounds();
    const isRetired = claimants.length > 0 && !driver.core.isBlank;
    if (isRetired === this.isRetired) return;
    this.isRetired = isRetired;
    const { otherCluster: clusterId, conflict: message } = this;
    if (clusterId === null || message === null) driver.tell({ type: 'second-cluster-gone' });
    else driver.tell({ type: 'founded-twice', clusterId, message });
    driver.step({ type: 'retire', isRetired });
  }

  /** The other members in the list, while this node is alone in its cluster. */
  private get missingMembers(): readonly InitialMember[] {
    const { identity, initialMembers } = this;
    const { members } = this.driver.core.configuration;
    const isAlone = members.length === 1 && members[0]?.id === identity.id;
    return isAlone ? initialMembers.filter(({ id }) => id !== identity.id) : [];
  }

  /** The probe of an emptied node also asks the claimant to readmit it: see `Readmission`. */
  private async runRounds(): Promise<void> {
    const { signal } = this.stopped;
    this.runsRounds = true;
    while (this.claimants.length + this.missingMembers.length > 0) {
      await sleep(this.driver.clock, roundMs, signal);
      if (signal.aborted) return;
      // A round does not wait for its answers, so that a silent node does not delay the probes of the others.
      for (const { nodeId, address } of this.claimants) void this.probe(nodeId, address);
      for (const { id, address } of this.missingMembers) void this.probe(id, address);
    }
    this.runsRounds = false;
  }

  private async probe(id: NodeId, address: string | null): Promise<void> {
    if (address === null || this.probing.has(address)) return;
    this.probing.add(address);
    const reply = await this.peers.probe(address);
    this.probing.delete(address);
    if ('identity' in reply && reply.identity.nodeId === id) this.answered(reply.identity);
  }

  private answered(node: LocalIdentity): void {
    // A recovery gives the same data a new cluster id. An empty node must not bootstrap a cluster beside that data.
    const hasLog = node.clusterId !== null && node.founding === undefined;
    if (hasLog && this.driver.core.isBlank) return;
    const hasLeft = ({ nodeId, clusterId }: Claimant) =>
      nodeId === node.nodeId && clusterId !== node.clusterId;
    const isListed = this.missingMembers.some(({ id }) => id === node.nodeId);
    if (isListed && node.clusterId !== null && this.isRival(node)) this.add(node);
    else this.store(this.claimants.filter((each) => !hasLeft(each)));
  }
}
