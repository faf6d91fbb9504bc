import type { KeptResult } from './kept-result.js';
import type { LargeResults } from './large-results.js';

export interface SequencedResult<Result> extends KeptResult<Result> {
  readonly sequence: number;
}

/** The state of one session. Each command changes it in place, so a snapshot takes a copy. */
export interface SessionState<Result> {
  /** The index of the entry that opened it. */
  readonly id: number;
  readonly ttlMs: number;
  /** See `SessionOptions.owner`. */
  readonly owner?: string | undefined;
  /** Cluster time at the first `time` entry after the client's last entry. null until there is one. */
  idleSince: number | null;
  /** The client will not send commands with lower numbers again. */
  acknowledgedBelow: number;
  /** The results of the other commands, in the order in which they were applied. */
  kept: SequencedResult<Result>[];
}

export function opened<Result>(id: number, ttlMs: number, owner?: string): SessionState<Result> {
  return { id, ttlMs, owner, idleSince: null, acknowledgedBelow: 1, kept: [] };
}

/** A copy that later entries do not change. */
export function copyOf<Result>(session: SessionState<Result>): SessionState<Result> {
  return { ...session, kept: [...session.kept] };
}

/** Records an entry of the client, and drops the results that the client has received (thesis §6.3). */
export function renew(
  session: SessionState<unknown>,
  large: LargeResults,
  acknowledgedBelow = session.acknowledgedBelow,
): void {
  session.idleSince = null;
  if (acknowledgedBelow <= session.acknowledgedBelow) return;
  session.acknowledgedBelow = acknowledgedBelow;
  for (const { sequence, answer } of session.kept) {
    if (sequence < acknowledgedBelow) large.release(answer);
  }
  session.kept = session.kept.filter(({ sequence }) => sequence >= acknowledgedBelow);
}
