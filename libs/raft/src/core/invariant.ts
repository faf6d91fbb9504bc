/**
 * Stops the node if its own state is inconsistent, because it could otherwise spread the damage.
 * An assertion never judges a message: the handlers reject a wrong one before it changes the state.
 * @param invariant a constant, so that an assertion that holds allocates nothing
 */
export function assertInvariant(holds: boolean, invariant: string): void {
  if (!holds) throw new Error(`a Raft invariant is violated: ${invariant}`);
}
