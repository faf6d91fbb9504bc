import { type Configuration, findMember, isVoter } from './configuration.js';
import type { NodeId } from './entry.js';
import type { VoteRequest, VoteResponse } from './message.js';
import type { RaftState } from './raft-state.js';

/*
 * A removed server receives no heartbeats, so it would start elections again and again (thesis §4.2.3). Therefore the
 * leader replicates to it until it knows that it is removed. If the leader could not reach it, the voters inform it when
 * it requests their votes. After that it is inactive until it is added again.
 */

/**
 * Whether a candidate is certainly no longer a member. If its log is more up to date than the log of this node, it may
 * contain a later configuration that has added the candidate again.
 */
export function hasBeenRemoved(raft: RaftState, from: NodeId, request: VoteRequest): boolean {
  const { configuration, configurationCommitted, log } = raft;
  if (!configurationCommitted || findMember(configuration, from) !== undefined) return false;
  const { lastIndex, lastTerm } = request;
  const isSameLog = lastIndex === log.lastIndex && lastTerm === log.lastTerm;
  return isSameLog || !log.isUpToDate(lastIndex, lastTerm);
}

/**
 * A member that does not campaign, such as a learner, would never learn of a removal that its leader did not report. So
 * it asks with a pre-vote for its current term. That changes no state, and it counts no response as a vote.
 */
export function askAboutRemoval(raft: RaftState): void {
  if (!raft.mayMissRemoval) return;
  const { term } = raft;
  const { lastIndex, lastTerm } = raft.log;
  const request = { term, preVote: true, transfer: false, lastIndex, lastTerm };
  for (const peer of raft.peers()) {
    if (isVoter(raft.configuration, peer)) raft.send(peer, { type: 'vote-request', ...request });
  }
  raft.resetElectionDeadline();
}

/**
 * Marks this node as removed if a voter has responded that it is not a member, and returns whether it did. Ignores the
 * response if this node has a later configuration than the voter.
 */
export function acceptRemoval(raft: RaftState, from: NodeId, response: VoteResponse): boolean {
  const { refusal, configurationIndex } = response;
  if (refusal !== 'not-a-member' || raft.leadership !== null) return false;
  if (!isVoter(raft.configuration, from)) return false;
  if (configurationIndex < raft.configuration.index) return false;
  noteRemovedAt(raft, configurationIndex);
  return true;
}

/** Checks in the log of this node whether it has been removed or added again. */
export function noteRemoval(raft: RaftState): void {
  const { configuration, log } = raft;
  if (contains(raft, configuration)) {
    if (configuration.index > raft.removedAt) raft.removedAt = 0;
    raft.memberAt = configuration.index;
    return;
  }
  // A leader appends a configuration only after the previous one is committed.
  const committed = raft.configurationCommitted ? configuration : log.previousConfiguration;
  const wasMember = raft.memberAt < committed.index || contains(raft, log.previousConfiguration);
  if (wasMember && !contains(raft, committed)) noteRemovedAt(raft, committed.index);
}

function contains(raft: RaftState, configuration: Configuration): boolean {
  const member = findMember(configuration, raft.id);
  return member !== undefined && raft.isSelf(member);
}

function noteRemovedAt(raft: RaftState, index: number): void {
  if (!raft.isRemoved) raft.emit({ type: 'removed', index });
  raft.removedAt = Math.max(raft.removedAt, index);
}
