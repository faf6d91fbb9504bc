import { partsOf, type RaftNode } from './raft-node.js';

/**
 * For simulations: moves the end of a node's running election timer. Raft is safe with any timing (paper §5.6).
 * @param deadline on the node's own clock
 */
export function setElectionDeadline(node: RaftNode<unknown>, deadline: number): void {
  const { core, driver } = partsOf(node);
  core.setElectionDeadline(deadline);
  // The driver reads the deadline after each step.
  driver.step({ type: 'tick' });
}
