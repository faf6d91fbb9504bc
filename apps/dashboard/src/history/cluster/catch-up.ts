import type { Progress } from '@quorate/contract';

/** A follower's progress to the leader's commit index. */
export interface CatchUp {
  /** Whether it receives log entries or a snapshot. */
  readonly by: 'entries' | 'snapshot';
  /** 0 to 1. */
  readonly share: number;
  /** Missing entries, or missing bytes of the snapshot. */
  readonly missing: number;
}

/**
 * @param commit the leader's commit index
 * @param followerCommit the follower has at least these entries. A new leader does not know that until it gets an answer
 */
export function catchUpOf(
  { match, snapshot }: Progress,
  commit: number,
  followerCommit = 0,
): CatchUp {
  if (snapshot) {
    const { receivedBytes, bytes } = snapshot;
    return { by: 'snapshot', share: shareOf(receivedBytes, bytes), missing: bytes - receivedBytes };
  }
  const stored = Math.max(match, followerCommit);
  return { by: 'entries', share: shareOf(stored, commit), missing: Math.max(0, commit - stored) };
}

const shareOf = (part: number, whole: number): number =>
  whole === 0 ? 1 : Math.min(1, part / whole);
