// What only the folders and nodes of earlier releases need.
import type { NodeStatus } from '@quorate/contract';

export { compareCopy, refreshCopy } from './token-copies.js';

/** Whether a node without members says more than that it has no cluster. An older node's status lacks `awaited`. */
export function olderNodeExplainsWait({ id, unreadiness }: NodeStatus): boolean {
  return unreadiness !== `${id} belongs to no cluster yet.`;
}
