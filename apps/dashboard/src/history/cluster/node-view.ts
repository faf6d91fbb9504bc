import type { Liveness, Observation } from './observation.js';

/**
 * - `blank`: belongs to no cluster yet
 * - `removed`: was a member of this cluster
 * - `outsider`: belongs to another cluster, or is not in the reported configuration yet
 * - `unknown`: no status yet
 */
export type MemberState = 'voter' | 'learner' | 'blank' | 'removed' | 'outsider' | 'unknown';

/** Differences between a node's status and the leader's. */
export interface Differences {
  readonly term: boolean;
  readonly leader: boolean;
  /** Entries that the leader has committed and this node has not; 0 when it has them all. */
  readonly behind: number;
  /** Whether it is behind for longer than normal replication takes. */
  readonly lagging: boolean;
}

export interface NodeView extends Observation {
  readonly liveness: Liveness;
  readonly membership: MemberState;
  /** Age of its latest status, ms; null without one. */
  readonly ageMs: number | null;
  /** Whether it works as other nodes report, although it does not report to this page. */
  readonly isHeardByPeers: boolean;
  /** Whether it leads the highest term. */
  readonly leads: boolean;
  readonly differs: Differences;
}
