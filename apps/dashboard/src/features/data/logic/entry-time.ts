import type { Written } from '@quorate/contract';
import { staleAfterMs } from '../../../history/cluster/observation.js';
import type { History } from '../../../history/history.js';
import type { TimedFrame } from '../../../history/node-history.js';

/** The log has no time of day. So this is when the page saw the leader append the entry; null if it did not see that. */
export function timeOfEntry({ nodes }: History, entry: Written): number | null {
  for (const node of nodes.values()) {
    const frames = node.frames.all();
    const at = firstReaching(frames, entry);
    const [before, after] = [frames[at - 1], frames[at]];
    if (!before || !after || after.t - before.t > staleAfterMs) continue;
    const { role, term } = after.frame.status;
    if (role === 'leader' && term === entry.term) return after.t;
  }
  return null;
}

/** A binary search: a node's term only grows, and so does a leader's log. */
function firstReaching(frames: readonly TimedFrame[], { index, term }: Written): number {
  let [low, high] = [0, frames.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { term: ownTerm = 0, lastIndex = 0 } = frames[middle]?.frame.status ?? {};
    if (ownTerm < term || (ownTerm === term && lastIndex < index)) low = middle + 1;
    else high = middle;
  }
  return low;
}
