import type { WhatIf } from './what-if.js';

/**
 * The confirmation that an action needs:
 * - `click`: a second click; the quorum and the leader stay
 * - `dialog`: a preview of the effect; the leader or the voters change, or
 *   the quorum is already lost
 * - `typed`: a typed word; the quorum or data is lost
 */
export type Grade = 'click' | 'dialog' | 'typed';

export function gradeOf({ before, after }: WhatIf): Grade {
  const losesQuorum = before.tolerance >= 0 && after.tolerance < 0;
  if (losesQuorum) return 'typed';
  const sameVoters =
    before.voters.length === after.voters.length &&
    before.voters.every((id) => after.voters.includes(id));
  if (before.tolerance < 0 || before.leader !== after.leader || !sameVoters) return 'dialog';
  return 'click';
}
