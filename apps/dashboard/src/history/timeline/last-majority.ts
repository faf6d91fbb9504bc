import type { NodeStatus } from '@quorate/contract';
import { isQuorum } from '../cluster/quorum.js';
import type { History } from '../history.js';
import type { Tenure } from './tenures.js';
import { timelineOf } from './timeline.js';

/** A majority that has not answered so many heartbeats is lost. */
const missedHeartbeats = 3;

/**
 * The last moment at which a leader had a majority, before the next one was elected. A leader steps down only an
 * election timeout later. null if the page did not see the moment, or if the leader was replaced while it worked.
 */
export function lastMajority(history: History, tenure: Tenure, electedAt: number): number | null {
  const frame = history
    .of(tenure.node)
    .frames.between(tenure.from, electedAt)
    .findLast(
      ({ frame: { status } }) => status.role === 'leader' && status.term === tenure.term,
    )?.frame;
  if (!frame) return null;
  const silentMs = majoritySilentMs(frame.status);
  if (silentMs === undefined) return null;
  if (silentMs > missedHeartbeats * frame.status.timing.heartbeatMs) {
    return history.clocks.timeOf(frame.run, frame.at) - silentMs;
  }
  // It had a majority when it last reported, so it lost that majority when its process or its disk failed.
  const failure = timelineOf(history).processEvents.findLast(
    ({ node, t, what }) =>
      node === tenure.node && t > tenure.from && t <= electedAt && what !== 'started',
  );
  if (failure && failure.what !== 'resumed') return failure.t;
  return tenure.end === 'storage-fault' ? tenure.to : null;
}

/** The shortest time within which a majority has answered the leader. */
function majoritySilentMs({ id, members, outgoing, peers }: NodeStatus): number | undefined {
  const electorate = [members, ...(outgoing ? [outgoing] : [])].map((all) =>
    all.filter(({ role }) => role === 'voter').map((voter) => voter.id),
  );
  const answeredWithin = (ms: number) =>
    peers.filter((peer) => (peer.lastContactMs ?? Infinity) <= ms).map((peer) => peer.id);
  return [0, ...peers.flatMap(({ lastContactMs }) => lastContactMs ?? [])]
    .sort((one, other) => one - other)
    .find((ms) => isQuorum(electorate, [id, ...answeredWithin(ms)]));
}
