import type { RaftState } from '@quorate/raft/internals';

/** Makes a node record no slow write, and act as if its time for votes could grow no further. */
export function ignoreSlowVotes(raft: RaftState): void {
  const reset = raft.resetElectionDeadline.bind(raft);
  raft.resetElectionDeadline = () => reset();
  const ignore = () => undefined;
  Object.defineProperties(raft, {
    voteWrite: { get: () => null, set: ignore },
    voteTimeouts: { get: () => Infinity, set: ignore },
  });
}
