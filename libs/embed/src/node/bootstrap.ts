import { type BootstrapOptions, RaftError, type RaftNode } from '@quorate/raft';

/**
 * Makes this node the first member of a new cluster, unless it belongs to one already.
 * @throws RaftError `already-bootstrapped` if this node has lost its volume and a cluster still has it as a member
 */
export async function bootstrapIfBlank(
  node: RaftNode<unknown>,
  options?: BootstrapOptions,
): Promise<void> {
  try {
    await node.bootstrap(options);
  } catch (error) {
    const isRefused = error instanceof RaftError && error.code === 'already-bootstrapped';
    const { clusterId, lastIndex } = node.status;
    if (!isRefused || (clusterId === null && lastIndex === 0)) throw error;
  }
}
