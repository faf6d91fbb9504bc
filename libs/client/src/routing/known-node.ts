import { NodeStatus } from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import { Endpoint } from '../http/endpoint.js';

/** A node that does not report its status in this time counts as unreachable. */
const probeTimeoutMs = 2000;
/** After this time, a node without `/batch` may have been upgraded. */
const upgradeMs = 5000;

const Report = NodeStatus.pick({
  id: true,
  clusterId: true,
  role: true,
  term: true,
  leader: true,
  members: true,
});
type Report = Pick<NodeStatus, keyof typeof Report.shape>;

/** A URL of the cluster, and what the client has last seen there. */
export class KnownNode extends Endpoint {
  report: Report | null = null;
  /** The cluster that this node has last named. It stays known while the node returns with an empty volume. */
  clusterId: string | null = null;
  /** Why no node could be reached here; null if one has answered since. */
  failure: QuorateError | null = null;
  #lacksBatchUntil = -Infinity;
  #probe: { readonly ended: Promise<void>; readonly control: AbortController } | null = null;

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

  /** Waits for the answer of a route that older nodes lack. */
  async ifUpgraded<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer;
    } catch (cause) {
      if (!hasCode(cause, 'not-found')) throw cause;
      this.foundNoBatch();
      const message = `${this.url} has no transactions, leases, locks or watches. Check the URL, and upgrade all members.`;
      throw new QuorateError('older-member', message, { url: this.url, cause });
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

  async #askStatus(control: AbortController): Promise<void> {
    const timer = setTimeout(
      () => control.abort(`silent for ${probeTimeoutMs} ms`),
      probeTimeoutMs,
    );
    try {
      this.report = await this.json({ path: '/status' }, Report, control.signal);
      this.clusterId = this.report.clusterId ?? this.clusterId;
      this.failure = null;
    } catch (error) {
      if (control.signal.reason !== 'cancelled') this.failure = error as QuorateError;
    } finally {
      clearTimeout(timer);
      this.#probe = null;
    }
  }
}
