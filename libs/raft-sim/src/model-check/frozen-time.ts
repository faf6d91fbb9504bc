import type { RaftState } from '@quorate/raft/internals';

/*
 * The clock of the model is fixed at `now`, and a timer fires when the search moves its deadline there. So timers
 * fire in every order, and no message is ever too late.
 */

export const now = 10_000;

/** With a shortest election timeout of 0, a follower may vote although it has just heard from its leader. */
export const timing = { heartbeatMs: 100, electionMs: [0, 1000], stallMs: 2000 } as const;

/** Each makes the next tick fire one timer. */
export const timers = {
  election(raft: RaftState): void {
    raft.electionDeadline = now;
  },
  heartbeat({ leadership }: RaftState): void {
    if (leadership !== null) leadership.heartbeatDeadline = now;
  },
  readRound({ leadership }: RaftState): void {
    Object.assign(leadership?.reads ?? {}, { lastRoundAt: now - timing.heartbeatMs });
  },
  checkQuorum({ leadership }: RaftState): void {
    if (leadership === null) return;
    leadership.assumedContactAt = 0;
    for (const progress of leadership.progress.values()) progress.lastContact = 0;
  },
  transfer({ leadership, handover }: RaftState): void {
    Object.assign(leadership?.transfer ?? handover ?? {}, { deadline: now });
  },
};

/** Resets the fields that serve only timers, staleness, rollback detection and reports, so that more states are equal. */
export function forgetTimes(raft: RaftState): void {
  raft.electionDeadline = now + 1;
  raft.leaderContact = -Infinity;
  raft.hasCampaigned = false;
  raft.voteWrite = null;
  raft.voteTimeouts = 1;
  // A node that does not yield equals one that has granted the pre-vote before its own timeout.
  raft.yieldedTerm = null;
  const freshness = () => new (raft.freshness.constructor as new () => unknown)();
  Object.assign(raft, { freshness: freshness() });
  Object.assign(raft.acknowledgements, { stored: new Map() });
  Object.assign(raft.leadership?.reads ?? {}, { lastRoundAt: now });
  for (const progress of raft.leadership?.progress.values() ?? []) {
    const times = { lastContact: now, caughtUpAt: 0, confirmedAt: -Infinity, clock: 0 };
    Object.assign(progress, times, {
      retriedAt: -Infinity,
      lastKnownMatch: 0,
      freshness: freshness(),
    });
  }
}
