import type { TraceRecord } from '@quorate/contract';
import type { History } from '../../../history/history.js';
import type { NodeHistory, TimedFrame } from '../../../history/node-history.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';

/**
 * When a node's election timer runs out; null if none runs. Each change draws a random timeout that only the next status
 * reports. Without that status, the timeout is estimated.
 */
export function tracedElectionAt(history: History, id: string, t: number): number | null {
  const { frames } = history.of(id);
  const count = frames.countUntil(t);
  const [before, after] = [frames.all()[count - 1], frames.all()[count]];
  if (!before || endOf(before) === null) return null;
  const change = lastChange(history, before, t);
  if (!change) return endOf(before);
  const isReported = after && lastChange(history, before, after.t)?.t === change.t;
  if (isReported && endOf(after) !== null) return endOf(after);
  const { electionMs, heartbeatMs } = before.frame.status.timing;
  if (!change.isShortened) return change.t + (electionMs[0] + electionMs[1]) / 2;
  const soon = history.events.of(id).entries.between(change.t, change.t + heartbeatMs);
  return eventsOfType(soon, ['election-timeout'])[0]?.t ?? change.t + heartbeatMs;
}

/**
 * The last change of a timer between a status and a time. A message of the leader, a campaign and a granted vote restart
 * the timer. The leader's closed connection shortens it to at most one heartbeat interval.
 */
function lastChange(history: History, since: TimedFrame, t: number) {
  const { id, leader } = since.frame.status;
  // On a busy machine, a status arrives well after it was made.
  const reportedAt = history.clocks.timeOf(since.frame.run, since.frame.at);
  const entries = history.events.of(id).entries.between(reportedAt, t);
  const last = eventsOfType(entries, ['election-started', 'vote-cast', 'peer-lost']).findLast(
    ({ event }) =>
      event.type === 'election-started' ||
      (event.type === 'vote-cast' && !event.preVote && event.refusal === null) ||
      (event.type === 'peer-lost' && event.peer === leader?.id),
  );
  const heardAt = leaderHeardAt(history.of(id), t);
  if (last && last.t >= heardAt) return { t: last.t, isShortened: last.event.type === 'peer-lost' };
  return heardAt > reportedAt ? { t: heardAt, isShortened: false } : null;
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
