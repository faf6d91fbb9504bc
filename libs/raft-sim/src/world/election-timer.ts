import type { RaftNode } from '@quorate/raft';
import type { Input, RaftState } from '@quorate/raft/internals';

/** The library has no way to set a timer from outside. Like a planted fault, this uses its private state. */
interface PrivateParts {
  readonly core: { readonly state: RaftState };
  readonly driver: { step(input: Input): unknown };
}

/**
 * Moves the end of a node's running election timer. Raft is safe with any timing (paper §5.6).
 * @param deadline on the node's own clock
 */
export function setElectionDeadline(node: RaftNode<unknown>, deadline: number): void {
  const { core, driver } = (node as unknown as { readonly parts: PrivateParts }).parts;
  core.state.electionDeadline = Math.max(deadline, core.state.noElectionBefore);
  // The driver reads the deadline after each step.
  driver.step({ type: 'tick' });
}
