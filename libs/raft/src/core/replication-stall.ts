import { isQuorum } from './quorum.js';
import type { RaftState } from './raft-state.js';

/*
 * Heartbeats can pass a link that loses entries, so CheckQuorum alone would keep a leader that commits nothing. Such a
 * leader says in its heartbeats that it has stalled. Its followers then let their election timers run, and grant votes.
 *
 * The leader does not step down by itself. It cannot know whether the others reach each other and may campaign, but their
 * pre-vote finds that out. Until one succeeds, the leader still serves reads.
 */

/**
 * Replication has stalled if nothing was committed for an election timeout, and each quorum needs a voter that is silent,
 * cannot store entries, or was disconnected after that timeout. Missing acknowledgements alone prove nothing, because a
 * link or a disk may just be slow. The transport keeps a connection open while bytes arrive. A pause of this process does
 * not count, because responses may wait to be read.
 */
export function checkReplication(raft: RaftState): void {
  const { leadership, commitIndex, now } = raft;
  if (leadership === null) return;
  const { interrupted } = leadership;
  // A leader that runs takes a step in each heartbeat interval.
  leadership.pausedMs += Math.max(0, now - leadership.steppedAt - raft.timing.heartbeatMs);
  leadership.steppedAt = now;
  if (commitIndex === raft.log.lastIndex || commitIndex > leadership.lastCommitIndex) {
    leadership.lastCommitIndex = commitIndex;
    leadership.waitsSince = now;
    leadership.pausedMs = 0;
    leadership.isStalled = false;
    if (interrupted.size > 0) interrupted.clear();
  }
  const overdue = now - leadership.pausedMs - raft.timing.electionMs[1];
  if (leadership.waitsSince > overdue) return;

  // A peer stays in the set when it reconnects, because a link that loses entries still carries handshakes, as it does heartbeats.
  for (const id of raft.disconnected) interrupted.add(id);
  const peers = raft.peers().filter((id) => {
    const { lastContact = -Infinity, cannotStore = false } = leadership.progress.get(id) ?? {};
    const isSilent = Math.max(lastContact, leadership.assumedContactAt) <= overdue;
    return isSilent || cannotStore || interrupted.has(id);
  });
  const isStalled = !isQuorum(raft.configuration, ({ id }) => !peers.includes(id));
  if (isStalled && !leadership.isStalled) raft.emit({ type: 'replication-stalled', peers });
  leadership.isStalled = isStalled;
}
