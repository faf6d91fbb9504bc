import type { NodeReport } from '@quorate/contract';

/**
 * The cluster that a client keeps to: the first that has a leader or serves a call. Only a successor replaces it, which
 * is a cluster that was restored or recovered from the same data, and whose indexes are higher. So the client never
 * goes back to a cluster that it has left, and fencing tokens never fall.
 */
export class OwnCluster {
  /** Whether a channel has carried a call. From then on, a probe opens a channel for the calls that follow it. */
  hasChannels = false;
  /** The report with the highest commit index; null until the client has a cluster. */
  #latest: NodeReport | null = null;

  get id(): string | null {
    return this.#latest?.clusterId ?? null;
  }

  /** Takes the cluster of this node, unless the client has one. */
  choose(report: NodeReport | null): void {
    if (this.#latest === null && report?.clusterId) this.#latest = report;
  }

  /** @param isGiven false for a published URL, which may lead to a copy of the cluster on another machine */
  learn(report: NodeReport, isGiven: boolean): void {
    if (isGiven && report.leader !== null) this.choose(report);
    const latest = this.#latest;
    if (latest === null || report.commitIndex < latest.commitIndex) return;
    if (report.clusterId === latest.clusterId || (isGiven && this.#isSuccessor(report))) {
      this.#latest = report;
    }
  }

  isOther(report: NodeReport | null): boolean {
    const { id } = this;
    return id !== null && (report?.clusterId ?? id) !== id;
  }

  /** Whether the node serves a cluster that has other data than this one, and so will never replace it. */
  isUnrelated(report: NodeReport | null): boolean {
    // A node that is joining does not know the first cluster yet.
    if (!report?.leader || report.commitIndex === 0) return false;
    return this.isOther(report) && !this.#isRelated(report);
  }

  #isSuccessor(report: NodeReport): boolean {
    const isReplacement = report.clusterId !== null && report.firstClusterId !== report.clusterId;
    return isReplacement && report.leader !== null && this.#isRelated(report);
  }

  /** If a restored cluster does not know its first one, it may be related to any other. */
  #isRelated(report: NodeReport): boolean {
    const [own, other] = [this.#latest?.firstClusterId, report.firstClusterId];
    if (other === null || other === own || other === this.id) return true;
    return own === null && other !== report.clusterId;
  }
}
