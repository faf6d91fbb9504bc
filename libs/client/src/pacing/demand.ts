import type { Query } from '../http/urls.js';

/** The default of the nodes. */
const defaultMaxStaleMs = 1000;

/**
 * The condition for which a node may keep a read waiting. Of two reads with the same kind of
 * demand, the one with the lower level never has to wait longer.
 */
export interface Demand {
  readonly kind: 'index' | 'freshness';
  readonly level: number;
}

/** null if the node makes no difference between this call and others of its route and target. */
export function demandOf({ consistency, minIndex, maxStaleMs }: Query = {}): Demand | null {
  if (minIndex !== undefined) return { kind: 'index', level: Number(minIndex) };
  if (consistency !== 'bounded') return null;
  return { kind: 'freshness', level: -Number(maxStaleMs ?? defaultMaxStaleMs) };
}
