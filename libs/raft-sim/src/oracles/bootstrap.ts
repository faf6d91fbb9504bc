import type { Journal } from '../journal.js';
import { rules } from './rules.js';
import type { Step } from './subject.js';

/** Checks that nodes with the same list of initial members form only one cluster. */
export class Bootstrap {
  /** The first cluster that committed an entry. */
  private clusterId: string | null = null;
  /** Virtual time of that commit; Infinity if there was none. */
  bootstrappedAt = Infinity;

  constructor(private readonly journal: Journal) {}

  stepped({ subject: { id, volume }, effects }: Step): void {
    if (effects.committed.length === 0) return;
    const { clusterId } = volume;
    this.clusterId ??= clusterId;
    this.bootstrappedAt = Math.min(this.bootstrappedAt, this.journal.now);
    if (clusterId === this.clusterId) return;
    const detail = `${id} commits entries of the cluster ${clusterId}, but the cluster is ${this.clusterId}`;
    this.journal.violate(rules.oneCluster, detail);
  }
}
