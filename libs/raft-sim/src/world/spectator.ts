import type { Timeline } from '../time/timeline.js';
import type { Cluster } from './cluster.js';
import type { Process } from './process.js';

/** Watches a run. It can let time pass as slowly as it likes, but must not change anything. */
export interface Spectator {
  /** The time of the run. */
  readonly timeline: Timeline;
  /** Called once, before the first event. */
  clusterCreated(cluster: Cluster): void;
  /** Called for each process, before it receives its first message. It may tap the node. */
  processStarted(process: Process): void;
}
