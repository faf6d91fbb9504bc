import { shortMemberAdvice } from '@quorate/contract';
import { heapAttributes, heapQuotaOf, type KvStateMachine } from '@quorate/kv';
import type { RaftNode, RaftStatus } from '@quorate/raft';
import { voters } from '@quorate/raft/internals';

/** A leader hands over after a shortage of this length. */
const lastingMs = 10_000;
/** A transfer delays writes, most of all if it fails. So a node tries at most one in this time. */
const retryMs = 60_000;

/** The memory of this node, in bytes. */
export interface OwnMemory {
  /** The quota for which the heap has room. null if that is the whole configured quota. */
  readonly loweredBytes: number | null;
  /** What the requests, streams and connections of clients keep alive. */
  readonly clientBytes: number;
}

/** What a member does while its own heap, or that of another voter, has too little room for the quota. */
export class HeapShortage {
  #hasAnnounced = false;
  #shortSince: number | null = null;
  #triedAt = -Infinity;

  constructor(
    private readonly node: RaftNode<unknown>,
    private readonly store: Pick<KvStateMachine, 'clusterQuota'>,
  ) {}

  get warnings(): string[] {
    const { id } = this.node.status;
    return this.store.clusterQuota.shortMembers.includes(id) ? [shortMemberAdvice(id)] : [];
  }

  /** Call this regularly, and when `loweredBytes` has changed. */
  look(now: number, { loweredBytes, clientBytes }: OwnMemory): void {
    const { status } = this.node;
    this.#announce(status, loweredBytes);
    // Clients follow the leader, so a shortage that they cause would only move to the successor.
    const ownBytes = (loweredBytes ?? Infinity) + clientBytes;
    const limitBytes = this.store.clusterQuota.bytes;
    this.#shortSince = ownBytes < limitBytes ? (this.#shortSince ?? now) : null;
    if (now - (this.#shortSince ?? now) < lastingMs || now - this.#triedAt < retryMs) return;
    // With a smaller difference, the next measurement could reverse the transfer.
    const successor = this.#followerWithRoom(status, Math.max(limitBytes, 2 * ownBytes));
    if (successor === undefined) return;
    this.#triedAt = now;
    // Events report the transfer and its failure.
    this.node.transferLeadership(successor).catch(() => undefined);
  }

  /** Each new report is a change of the configuration, so connections are reported only while they can decide the quota. */
  #announce({ id: own, configuration }: RaftStatus, loweredBytes: number | null): void {
    const { internals } = this.node;
    const all = voters(configuration);
    const unreachable = all.some((voter) => heapQuotaOf(voter) < Infinity)
      ? all.map(({ id }) => id).filter((id) => id !== own && !internals.isConnected(id))
      : [];
    this.#hasAnnounced ||= loweredBytes !== null || unreachable.length > 0;
    if (this.#hasAnnounced) internals.announce(heapAttributes(loweredBytes, unreachable));
  }

  #followerWithRoom({ role, configuration, lagging }: RaftStatus, bytes: number) {
    if (role !== 'leader') return undefined;
    return voters(configuration)
      .filter(({ id }) => this.node.internals.isConnected(id) && !lagging.includes(id))
      .find((voter) => heapQuotaOf(voter) >= bytes)?.id;
  }
}
