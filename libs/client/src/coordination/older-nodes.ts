import { hasCode } from '../error.js';
import type { KnownNode } from '../routing/known-node.js';

/** After this time, an older node may have been upgraded. */
const upgradeMs = 5000;
const olderUntil = new WeakMap<KnownNode, number>();

/** Uses a route that came with `POST /locks?name=`, or the older way at a node that lacks these routes. */
export async function newOrOlder<T>(
  node: KnownNode,
  newWay: () => Promise<T>,
  olderWay: () => Promise<T>,
): Promise<T> {
  if (performance.now() < (olderUntil.get(node) ?? -Infinity)) return olderWay();
  try {
    return await newWay();
  } catch (error) {
    if (!hasCode(error, 'method-not-allowed') && !hasCode(error, 'not-found')) throw error;
    olderUntil.set(node, performance.now() + upgradeMs);
    return olderWay();
  }
}
