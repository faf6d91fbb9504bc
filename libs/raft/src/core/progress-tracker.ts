import { everyMember, type Member } from './configuration.js';
import type { NodeId } from './entry.js';
import { noMembers } from './leader-state.js';
import { Progress } from './progress.js';
import type { RaftState } from './raft-state.js';

/**
 * Updates the leader's progress objects after a change of the configuration. There is one for each peer, and one for
 * each member that the change removes, so that it receives the entry with its removal.
 */
export function trackPeers(raft: RaftState): void {
  const { leadership, log } = raft;
  if (leadership === null) return;
  const peers = raft.peers();
  for (const id of peers) {
    const progress = leadership.progress.get(id);
    if (progress?.removal !== null) restartProgress(raft, id);
  }
  const isRemoved = ({ id }: Member) => id !== raft.id && !peers.includes(id);
  const before = raft.configurationCommitted ? [] : everyMember(log.previousConfiguration);
  const nonMembers = [...leadership.nonMembers, ...before].filter(isRemoved);
  leadership.nonMembers = nonMembers.length > 0 ? nonMembers : noMembers;
  for (const { id } of nonMembers) if (!leadership.progress.has(id)) restartProgress(raft, id);
}

/** Replicates to a server outside the configuration, until it becomes a member or the deadline passes. */
export function replicateToNonMember(raft: RaftState, server: Member, deadline: number): void {
  const { leadership } = raft;
  if (leadership === null) return;
  const known = leadership.nonMembers.find(({ id }) => id === server.id);
  const isSame = known?.incarnation === server.incarnation && known.address === server.address;
  if (!isSame) {
    leadership.nonMembers = [...leadership.nonMembers.filter((other) => other !== known), server];
    restartProgress(raft, server.id);
  }
  const progress = leadership.progress.get(server.id);
  if (progress !== undefined) progress.removal = { index: Infinity, deadline };
}

/** Starts a new session with a peer: the leader assumes nothing about its log and ignores responses to earlier requests. */
export function restartProgress(raft: RaftState, peer: NodeId): void {
  const { next } = restartStream(raft, peer);
  raft.emit({ type: 'replication-started', peer, next });
}

function restartStream(raft: RaftState, peer: NodeId): Progress {
  const progress = new Progress(peer, raft.log.lastIndex + 1, raft.nextSession());
  raft.leadership?.progress.set(peer, progress);
  return progress;
}

/**
 * Stops replicating to removed members that know that their removal is committed, and to others after an election
 * timeout. A new session starts when the removal is committed. So each acknowledgement in it responds to a request whose
 * commit index included the removal.
 */
export function stopReplicatingToRemoved(raft: RaftState): void {
  const { leadership, configuration, now, timing } = raft;
  if (leadership === null || leadership.nonMembers === noMembers) return;
  const { progress: streams } = leadership;
  for (const { id } of leadership.nonMembers) {
    const { removal = null, match = 0 } = streams.get(id) ?? {};
    if (removal !== null && (match >= removal.index || now >= removal.deadline)) {
      streams.delete(id);
      raft.emit({ type: 'replication-stopped', peer: id });
    } else if (removal === null && raft.configurationCommitted) {
      const { index } = configuration;
      restartStream(raft, id).removal = { index, deadline: now + timing.electionMs[1] };
    }
  }
  const remaining = leadership.nonMembers.filter(({ id }) => streams.has(id));
  if (remaining.length === leadership.nonMembers.length) return;
  leadership.nonMembers = remaining.length > 0 ? remaining : noMembers;
}
