import type { TraceRecord } from '@quorate/contract';
import type { NodeHistory, TimedFrame } from '../../../history/node-history.js';

/**
 * When a node's election timer runs out; null if none runs. Each message of the leader restarts it with a random
 * timeout that only the next status reports. Without that status, the middle of the range is assumed.
 */
export function tracedElectionAt(node: NodeHistory, t: number): number | null {
  const { frames } = node;
  const count = frames.countUntil(t);
  const [before, after] = [frames.all()[count - 1], frames.all()[count]];
  if (!before) return null;
  const endsAt = endOf(before);
  if (endsAt === null) return null;
  const { electionMs } = before.frame.status.timing;
  const heardAt = leaderHeardAt(node, t);
  if (heardAt <= before.t) return endsAt;
  const next = after ? endOf(after) : null;
  if (after && next !== null && leaderHeardAt(node, after.t) === heardAt) {
    return next;
  }
  return heardAt + (electionMs[0] + electionMs[1]) / 2;
}

function endOf({ t, frame }: TimedFrame): number | null {
  const { electionInMs } = frame.status;
  return electionInMs === null ? null : t + electionInMs;
}

/** Records that are searched. A follower hears from its leader often. */
const lookBack = 500;

/** When the node last received a message of its leader; -Infinity if the trace has none. */
function leaderHeardAt({ trace }: NodeHistory, t: number): number {
  const records = trace.all();
  const count = trace.countUntil(t);
  for (let at = count - 1; at >= 0 && at > count - lookBack; at--) {
    const timed = records[at];
    if (timed && isFromLeader(timed.record)) return timed.t;
  }
  return -Infinity;
}

function isFromLeader(record: TraceRecord): boolean {
  if (record.kind !== 'received') return false;
  const { type } = record.message;
  return type === 'heartbeat' || type === 'append-request' || type === 'snapshot-request';
}
