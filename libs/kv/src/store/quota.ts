/** The feature with which leases and locks may exceed the quota. Entries before it are replayed without that reserve. */
export const reserveFeature = 'lock-reserve';

const KIB = 1024;
const MIB = 1024 * KIB;

/** What the node reports for the quota. It is the same on all nodes, but not in the store's snapshots. */
export class Quota {
  limitBytes = Infinity;
  keptResultBytes = 0;
  /** The size of the named states beside the store. */
  stateBytes = 0;

  /** The room for leases and locks in a full store, so that a clean-up job can take its lock. */
  get reserveBytes(): number {
    return Math.max(Math.floor(this.limitBytes / 64), 64 * KIB);
  }

  /** Users cannot remove kept results, so these must never fill the store. */
  get countedResultBytes(): number {
    return Math.min(this.keptResultBytes, this.#resultShare);
  }

  /** Without a limit, this is the library's default. A small store still keeps a few of the largest results. */
  get maxKeptResultBytes(): number {
    return Math.min(Math.max(this.#resultShare, 8 * MIB), 64 * MIB);
  }

  get #resultShare(): number {
    return Math.floor(this.limitBytes / 4);
  }
}
