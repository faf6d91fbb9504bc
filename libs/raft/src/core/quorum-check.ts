import { type Configuration, findMember, type Member, voters } from './configuration.js';
import type { NodeId } from './entry.js';
import type { Leadership, QuorumCheck } from './leader-state.js';
import { isQuorum } from './quorum.js';
import type { RaftState } from './raft-state.js';
import { replicateToNonMember } from './progress-tracker.js';

/*
 * A configuration takes effect when it is appended (thesis §4.1). If its quorum cannot store it, the cluster can neither
 * commit nor undo it. So before a change of voters, the leader appends a no-op, which that quorum must store. A heartbeat
 * would prove too little: a follower with a full disk responds to it.
 *
 * The leader keeps no request, because it does not know the deadline of a forwarded one. The caller retries.
 */

/** In election timeouts. Long enough for a slow disk; after it, the voters must confirm again. */
const checkLifetime = 5;

/** Starts or continues the check of `next`. Returns the voters that it waits for: none once a quorum has confirmed. */
export function unconfirmedVoters(
  raft: RaftState,
  leadership: Leadership,
  next: Configuration,
): readonly NodeId[] {
  if (isQuorum(next, (voter) => raft.isSelf(voter))) return [];
  const [, electionMs] = raft.timing.electionMs;
  const { index, deadline } = currentCheck(raft, leadership, next);
  const hasConfirmed = (voter: Member): boolean => {
    if (raft.isSelf(voter)) return raft.disk.durableIndex >= index;
    // The change replaces a member's volume. The old volume will no longer count. The leader cannot replicate to the new
    // one at the same time, and relies on the caller's handshake.
    if (findMember(next, voter.id)?.incarnation !== voter.incarnation) return false;
    if (!raft.isPresent(voter)) return true;
    return leadership.progress.get(voter.id)?.hasStored(index, raft.now - electionMs) === true;
  };
  if (isQuorum(next, hasConfirmed)) return [];

  // A blank node joins the cluster of the first leader that contacts it, so new servers are asked last.
  const added = voters(next).filter(({ id }) => findMember(raft.configuration, id) === undefined);
  const asksAdded = isQuorum(next, (voter) => hasConfirmed(voter) || added.includes(voter));
  if (asksAdded) {
    for (const voter of added) replicateToNonMember(raft, voter, deadline + electionMs);
  }
  const missing = voters({ members: [...next.members, ...(next.outgoing ?? [])] }).filter(
    (voter) => !hasConfirmed(voter) && (asksAdded || !added.includes(voter)),
  );
  return [...new Set(missing.map(({ id }) => id))];
}

/** Each set of voters has its own check, so one waiting change neither delays another nor lets it reuse old confirmations. */
function currentCheck(raft: RaftState, { checks }: Leadership, next: Configuration): QuorumCheck {
  for (const [key, { deadline }] of checks) if (raft.now >= deadline) checks.delete(key);
  const key = JSON.stringify(voters(next).map(({ id, incarnation }) => [id, incarnation]));
  const running = checks.get(key);
  if (running !== undefined) return running;
  raft.appendNew('noop', new Uint8Array());
  const deadline = raft.now + checkLifetime * raft.timing.electionMs[1];
  const check = { index: raft.log.lastIndex, deadline };
  checks.set(key, check);
  return check;
}
