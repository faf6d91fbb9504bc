import { clusterHeader } from '@quorate/contract';
import { asQuorateError, hasCode, QuorateError } from '../error.js';
import { type Connection, Endpoint, type HttpRequest } from '../http/endpoint.js';
import type { WholeResponse, Transport } from '../http/transport.js';
import { mayLackParameter, refuseIfOlder, upgradeMs } from '../legacy/older-node.js';
import { type OwnCluster, Report } from './own-cluster.js';

/** A node that does not report its status in this time counts as unreachable. */
const probeTimeoutMs = 2000;

/** A URL of the cluster, and what the client has last seen there. */
export class KnownNode extends Endpoint {
  /** Aborts when this node serves no more calls. Only the node in this process has it. */
  readonly stopped: AbortSignal | null = null;
  report: Report | null = null;
  /** When the last probe was answered; null if it has failed. */
  reportedAt: number | null = null;
  /** The cluster that this node has last named. It stays known while the node returns with an empty volume. */
  clusterId: string | null = null;
  /** Why no node could be reached here; null if one has answered since. */
  failure: QuorateError | null = null;
  #lacksBatchUntil = -Infinity;
  #probe: { readonly ended: Promise<void>; readonly control: AbortController } | null = null;

  /** @param isGiven false for a URL that a member publishes */
  constructor(
    url: string,
    connection: Connection,
    private readonly cluster: OwnCluster,
    private readonly isGiven: boolean,
  ) {
    super(url, connection);
  }

  get isRemote(): boolean {
    return this.stopped === null;
  }

  get isOfOtherCluster(): boolean {
    return this.cluster.isOther(this.report);
  }

  /** Whether the client has to check the cluster before it sends a request here. */
  get mayServeOtherCluster(): boolean {
    const { cluster, report } = this;
    return cluster.id !== null && (cluster.isOther(report) || !cluster.isCheckedBy(report));
  }

  get isProbed(): boolean {
    return this.#probe !== null;
  }

  /** The term of the leader that this node knows; 0 if it knows none. */
  get leaderTerm(): number {
    return this.report?.leader ? this.report.term : 0;
  }

  get hasBatch(): boolean {
    return performance.now() >= this.#lacksBatchUntil;
  }

  foundNoBatch(): void {
    this.#lacksBatchUntil = performance.now() + upgradeMs;
  }

  protected override async exchange<A extends WholeResponse>(
    request: HttpRequest,
    signal: AbortSignal,
    send: Transport<A>,
  ): Promise<A> {
    try {
      return await super.exchange(this.#namingCluster(request), signal, send);
    } catch (error) {
      if (mayLackParameter(request, error)) await refuseIfOlder(this, signal);
      throw error;
    }
  }

  /** Waits for the answer of a route that older nodes lack. */
  async ifUpgraded<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer;
    } catch (cause) {
      if (!hasCode(cause, 'not-found')) throw cause;
      this.foundNoBatch();
      const message = `${this.url} has no transactions, expiry, leases, locks or watches. Check the URL, and upgrade all members.`;
      throw new QuorateError('older-member', message, { about: 'node', url: this.url, cause });
    }
  }

  /** Asks for the status, unless such a request is in flight. Never rejects. */
  probe(): Promise<void> {
    if (this.#probe === null) {
      const control = new AbortController();
      this.#probe = { control, ended: this.#askStatus(control) };
    }
    return this.#probe.ended;
  }

  cancelProbe(): void {
    this.#probe?.control.abort('cancelled');
  }

  /** The status shows the cluster of any node. A browser cannot send the header to an older node, which does not allow it. */
  #namingCluster(request: HttpRequest): HttpRequest {
    const { id } = this.cluster;
    const isNamed =
      id !== null && request.path !== '/status' && this.cluster.isCheckedBy(this.report);
    return isNamed ? { ...request, headers: { ...request.headers, [clusterHeader]: id } } : request;
  }

  async #askStatus(control: AbortController): Promise<void> {
    const timer = setTimeout(
      () => control.abort(`silent for ${probeTimeoutMs} ms`),
      probeTimeoutMs,
    );
    try {
      this.report = await this.json({ path: '/status' }, Report, control.signal);
      this.clusterId = this.report.clusterId ?? this.clusterId;
      this.reportedAt = performance.now();
      this.failure = null;
      this.cluster.learn(this.report, this.isGiven);
    } catch (error) {
      if (control.signal.reason === 'cancelled') return;
      this.reportedAt = null;
      this.failure = asQuorateError(error, this.url);
    } finally {
      clearTimeout(timer);
      this.#probe = null;
    }
  }
}
