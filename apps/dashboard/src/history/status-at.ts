import type { EventOf, NodeStatus } from '@quorate/contract';
import type { Received } from './received.js';
import { instantMs } from './series.js';
import { eventsOfType } from './timeline/reported-event.js';
import { timelineOf } from './timeline/timeline.js';

/**
 * A node's status at a time. Nodes report at different moments, so a follower's report can show entries that the last
 * report of its leader lacks. A follower gets entries and commit index only from the leader, so the leader has them too.
 */
export function statusAt(history: Received, id: string, t: number): NodeStatus | null {
  const own = reportedStatus(history, id, t);
  const framed = history.nodes.get(id)?.frames.at(t)?.frame.status;
  const leading = [own, framed].find((status) => status?.role === 'leader');
  if (!own || !leading) return own;
  let { commitIndex, lastIndex, lastTerm } = own;
  for (const follower of history.nodes.keys()) {
    const [first, last] = follower === id ? [] : whileFollowing(history, follower, leading, t);
    if (last?.clusterId !== own.clusterId) continue;
    // With a planted fault, a term can have a second leader.
    if (last.term === leading.term && (last.leader?.id ?? id) !== id) continue;
    // An unchanged commit index is from an earlier leader, and can really be higher than that of a new one.
    if (last.commitIndex !== first?.commitIndex) {
      commitIndex = Math.max(commitIndex, last.commitIndex);
    }
    if (last.lastTerm === own.term && last.lastIndex > lastIndex) ({ lastIndex, lastTerm } = last);
  }
  return { ...own, commitIndex, lastIndex: Math.max(lastIndex, commitIndex), lastTerm };
}

/** The first and the last status of a node under a leader, up to a time. */
function whileFollowing(
  history: Received,
  id: string,
  leader: NodeStatus,
  t: number,
): (NodeStatus | null)[] {
  const { knownLeaders } = timelineOf(history);
  const changes = knownLeaders.filter((change) => change.node === id && change.t <= t);
  const from = changes.find(({ term }) => term === leader.term)?.t ?? -Infinity;
  const isLater = (status: NodeStatus | null) =>
    status !== null && Math.max(status.term, status.lastTerm) > leader.term;
  let last = reportedStatus(history, id, t);
  if (isLater(last)) {
    const events = eventsOfType(history.events.of(id).entries.between(from, t), statusTypes);
    const next = events.find(({ event }) => isLater(withEvent(leader, event, 0)));
    last = next ? reportedStatus(history, id, next.t - instantMs) : null;
  }
  // The terms decide, because the times may be wrong.
  if (isLater(last)) return [];
  // The event with which it began to follow may no longer be kept.
  if (from === -Infinity) {
    return last?.term === leader.term && last.leader?.id === leader.id ? [null, last] : [];
  }
  return [reportedStatus(history, id, from - instantMs), last];
}

/**
 * A node's last status up to a time, with what its events and its trace have reported since. A status arrives some
 * milliseconds after the change that it reports, which is long in slow motion; the others carry their exact times.
 */
function reportedStatus(history: Received, id: string, t: number): NodeStatus | null {
  const node = history.nodes.get(id);
  const heard = node?.frames.at(t);
  if (!node || !heard) return null;
  const { frame } = heard;
  const reportedAt = history.clocks.timeOf(frame.run, frame.at);
  let { status, run: currentRun } = frame;
  const entries = history.events.of(id).entries.between(reportedAt, t);
  for (const { run, event, t: at } of eventsOfType(entries, statusTypes)) {
    if (event.type === 'started') currentRun = run;
    if (run === currentRun) status = withEvent(status, event, at - heard.t);
  }
  const records = node.trace
    .between(reportedAt, t)
    .filter(({ run }) => run === frame.run)
    .map(({ record }) => record);
  const mark = records.findLast((record) => record.kind === 'mark');
  if (!mark) return status;
  return {
    ...status,
    lastIndex: mark.last,
    lastTerm:
      records.findLast((record) => record.kind === 'log')?.runs.at(-1)?.[2] ?? status.lastTerm,
    durableIndex: mark.durable,
    commitIndex: mark.commit,
    appliedIndex: mark.applied,
  };
}

const statusTypes = [
  'started',
  'role-changed',
  'leader-changed',
  'vote-cast',
  'configuration-changed',
  'fault-injected',
  'fault-healed',
] as const;

/** @param afterMs from the arrival of the status, when the `leftMs` of its faults begin, to the event */
function withEvent(
  status: NodeStatus,
  event: EventOf<(typeof statusTypes)[number]>,
  afterMs: number,
): NodeStatus {
  if (event.type === 'fault-injected' || event.type === 'fault-healed') {
    const faults = (status.faults ?? []).filter(({ id }) => id !== event.id);
    if (event.type === 'fault-injected') faults.push({ ...event, leftMs: event.ttlMs + afterMs });
    return { ...status, faults };
  }
  if (event.type === 'configuration-changed') return withConfiguration(status, event);
  const { term } = event;
  if (term < status.term) return status;
  const next = { ...status, term, votedFor: term > status.term ? null : status.votedFor };
  if (event.type === 'started') return { ...next, role: 'follower', leader: null };
  if (event.type === 'role-changed') return { ...next, role: event.role };
  if (event.type === 'vote-cast') {
    return event.preVote || event.refusal !== null
      ? status
      : { ...next, votedFor: event.candidate };
  }
  return {
    ...next,
    leader: event.leader === null ? null : { id: event.leader, address: '', url: null },
  };
}

/** The event has no addresses, so a joint configuration, or one with a new member, waits for the next status. */
function withConfiguration(status: NodeStatus, event: EventOf<'configuration-changed'>) {
  const { members: roles, outgoing } = event.configuration;
  const members = roles.flatMap(({ id, role }) =>
    status.members.flatMap((known) => (known.id === id ? { ...known, role } : [])),
  );
  return outgoing || members.length < roles.length ? status : { ...status, members, outgoing };
}
