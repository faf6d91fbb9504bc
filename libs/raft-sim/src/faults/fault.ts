import type { Administrator } from '../load/administrator.js';
import type { Caller } from '../load/caller.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { SimNode } from '../world/sim-node.js';
import type { FaultKind } from './fault-kinds.js';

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

export type FaultsByKind = Readonly<Partial<Record<FaultKind, Fault>>>;

const leaderChance = 0.4;

/** A random node. The leader is chosen more often, because its failures have more consequences. */
export function victim({ cluster, random }: FaultContext): SimNode {
  const leader = cluster.node(cluster.leader()?.id ?? '');
  return leader !== undefined && random.chance(leaderChance) ? leader : random.pick(cluster.nodes);
}
