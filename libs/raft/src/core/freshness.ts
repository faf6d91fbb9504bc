import type { LogIndex } from './entry.js';
import type { Timing } from './options.js';

/** At the time `asOf` of this node's lease clock, the cluster had committed no entry after `commit`. */
interface CommitReport {
  readonly commit: LogIndex;
  readonly asOf: number;
}

/**
 * Calculates how old the state of a node can be, from reports about the commits of the cluster. Keeps two reports: the
 * latest, and an earlier one that is not applied yet. With the latest alone, a state machine that is always slightly
 * behind would never reach it, and the age of its state would be unknown.
 */
export class Freshness {
  private awaited: CommitReport | null = null;
  private latest: CommitReport | null = null;
  /** Time of the latest report whose entries have been applied. */
  private reached = -Infinity;

  note(commit: LogIndex, asOf: number): void {
    this.latest = { commit, asOf };
    this.awaited ??= this.latest;
  }

  /** The latest time at which a state with the entries up to `appliedIndex` is known to have been current. */
  asOf(appliedIndex: LogIndex): number {
    while (this.awaited !== null && this.awaited.commit <= appliedIndex) {
      this.reached = Math.max(this.reached, this.awaited.asOf);
      this.awaited = this.awaited === this.latest ? null : this.latest;
    }
    return this.reached;
  }
}

/**
 * The lag up to which a node counts as caught up: it must have all entries that were committed this long ago. Even an idle
 * follower needs four heartbeats to learn that it has them.
 */
export function maxLagMs({ heartbeatMs, electionMs }: Timing): number {
  return 4 * heartbeatMs + electionMs[1];
}
