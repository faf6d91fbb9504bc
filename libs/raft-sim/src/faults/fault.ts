import type { Administrator } from '../load/administrator.js';
import type { Caller } from '../load/caller.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';

/** What a fault can use and affect. */
export interface FaultContext {
  readonly cluster: Cluster;
  readonly administrator: Administrator;
  readonly caller: Caller;
  readonly random: Random;
}

/** One kind of fault. */
export interface Fault {
  readonly lastsMs: Span;
  /** Begins the fault. @returns a function that ends it; null if it is impossible now */
  inject(context: FaultContext): (() => void) | null;
}
