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

export const faultKinds = [
  'crash',
  'crash-in-write',
  'power-loss',
  'restart-storm',
  'pause',
  'wipe',
  'split',
  'isolate',
  'one-way',
  'bridge',
  'broken-connection',
  'storm',
  'noise',
  'disk-failure',
  'unreadable-disk',
  'full-disk',
  'slow-disk',
  'disk-stall',
  'damage',
  'sleep',
  'clock-drift',
  'clock-jump',
  'old-version',
  'wrong-list',
  'new-address',
  'transfer',
  'election',
  'removal',
  'demotion',
  'copied-volume',
  'rollback',
  'interrupted-readmission',
  'shutdown',
  'upgrade',
] as const;

export type FaultKind = (typeof faultKinds)[number];
