import { NodeStatus } from '@quorate/contract';

/**
 * The cluster that a client keeps to: the first that has a leader or serves a call. Only a successor replaces it, which
 * is a cluster that was restored or recovered from the same data, and whose indexes are higher. So the client never
 * goes back to a cluster that it has left, and fencing tokens never fall.
 */
export class OwnCluster {
  /** The report with the highest commit index; null until the client has a cluster. */
  #latest: Report | null = null;

  get id(): string | null {
    return this.#latest?.clusterId ?? null;
  }

  /** Takes the cluster of this node, unless the client has one. */
  choose(report: Report | null): void {
    if (this.#latest === null && report?.clusterId) this.#latest = report;
  }

  /** @param isGiven false for a published URL, which may lead to a copy of the cluster on another machine */
  learn(report: Report, isGiven: boolean): void {
    if (isGiven && report.leader !== null) this.choose(report);
    const latest = this.#latest;
    if (latest === null || report.commitIndex < latest.commitIndex) return;
    if (report.clusterId === latest.clusterId || (isGiven && this.#isSuccessor(report))) {
      this.#latest = report;
    }
  }

  isOther(report: Report | null): boolean {
    const { id } = this;
    return id !== null && (report?.clusterId ?? id) !== id;
  }

  /** Whether the node serves a cluster that has other data than this one, and so will never replace it. */
  isUnrelated(report: Report | null): boolean {
    // A node that is joining does not know the first cluster yet.
    if (!report?.leader || report.commitIndex === 0) return false;
    return this.isOther(report) && !this.#isRelated(report);
  }

  #isSuccessor(report: Report): boolean {
    const isReplacement = report.clusterId !== null && report.firstClusterId !== report.clusterId;
    return isReplacement && report.leader !== null && this.#isRelated(report);
  }

  /** If a restored cluster does not know its first one, it may be related to any other. */
  #isRelated(report: Report): boolean {
    const [own, other] = [this.#latest?.firstClusterId, report.firstClusterId];
    if (other === null || other === own || other === this.id) return true;
    return own === null && other !== report.clusterId;
  }
}

export const Report = NodeStatus.pick({
  id: true,
  clusterId: true,
  firstClusterId: true,
  commitIndex: true,
  role: true,
  term: true,
  leader: true,
  members: true,
  configurationIndex: true,
  storageFault: true,
});

export type Report = ReturnType<typeof Report.parse>;
