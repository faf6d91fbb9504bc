import { randomUUID } from '../platform.js';
import type { NodeId } from '../core/entry.js';
import { RaftError } from '../errors.js';
import type { LogStore, VolumeIdentity } from '../storage/log-store.js';
import type { LocalIdentity } from '../transport/hello-parts.js';

/** The cluster that this node's volume belongs to: none, one that it bootstrapped, or one that it joined. */
export class ClusterIdentity {
  readonly id: NodeId;
  readonly incarnation: string;
  private readonly run: string = randomUUID();
  private current: string | null;
  private storing: Promise<void> | null = null;
  /** The address at which peers reach this node; empty until it listens. */
  address = '';
  /** See `RaftExtensions.features`. */
  features: readonly string[] = [];
  /** See `RaftNodeOptions.holdFeatures`. */
  holdFeatures = false;
  /** See `exchangeDigests`. */
  digest: string | undefined;

  constructor(
    stored: VolumeIdentity,
    public attributes: Readonly<Record<string, string>>,
    private readonly log: Pick<LogStore, 'adopt'>,
  ) {
    this.id = stored.nodeId;
    this.incarnation = stored.incarnation;
    this.current = stored.clusterId;
  }

  /** null while the node belongs to no cluster. */
  get clusterId(): string | null {
    return this.current;
  }

  /** Whether the node belongs to no cluster and is not joining one. */
  get isFree(): boolean {
    return this.current === null && this.storing === null;
  }

  /** What a blank node waits for after a leader has added it, as a sentence. Otherwise null. */
  get awaitedLog(): string | null {
    if (this.current === null || this.current === this.incarnation) return null;
    return `It waits for the data of the cluster ${this.current}, which has contacted it. Try again.`;
  }

  /**
   * Records that this node bootstraps a cluster. The cluster id is the random id of this node's volume. So a node
   * that crashed before it wrote its first entry can bootstrap the same cluster again, and a node that joined another
   * cluster cannot, because the ids differ.
   * @throws RaftError `already-bootstrapped`
   */
  async bootstrap(): Promise<void> {
    const clusterId = this.incarnation;
    // No `await` may come between the check that nothing is being stored and `adopt`.
    while (this.storing !== null) await this.storing;
    if (this.current === null) await this.adopt(clusterId);
    if (this.current === clusterId) return;
    throw new RaftError(
      'already-bootstrapped',
      `${this.id} already belongs to the cluster ${this.current ?? ''} and cannot bootstrap another. Nothing was changed.`,
      { outcome: 'not-applied', retryable: false },
    );
  }

  /** Stores the id of the cluster that the node joins or bootstraps. It is durable when this resolves. */
  async adopt(clusterId: string): Promise<void> {
    this.storing = this.log.adopt(clusterId);
    try {
      await this.storing;
      this.current = clusterId;
    } finally {
      this.storing = null;
    }
  }

  /**
   * Leaves a cluster that this node has voted in, but has no entry of. The volume keeps the cluster id until that of
   * another cluster replaces it.
   */
  leave(): void {
    if (this.storing === null) this.current = null;
  }

  /** The identity that peers get. */
  local(): LocalIdentity {
    const { id, incarnation, clusterId, attributes, address, run, features, digest } = this;
    const identity = {
      nodeId: id,
      incarnation,
      clusterId,
      attributes,
      run,
      ...(features.length > 0 && { features }),
      ...(this.holdFeatures && { holdFeatures: true }),
      ...(digest !== undefined && { digest }),
    };
    return address === '' ? identity : { ...identity, address };
  }
}
