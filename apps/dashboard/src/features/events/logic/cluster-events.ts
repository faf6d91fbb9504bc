import { type EventType, isEvent } from '@quorate/contract';
import type { EventLogEntry } from '../../../history/event-log.js';
import { waysOf } from '../../../history/faults/active-faults.js';
import type { History } from '../../../history/history.js';
import { type Election, isGranted } from '../../../history/timeline/elections.js';
import { memberChanges } from '../../../history/timeline/memberships.js';
import { isExit } from '../../../history/timeline/process-events.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';
import { type Timeline, timelineOf } from '../../../history/timeline/timeline.js';
import type { EventContent, FeedEvent } from './feed-event.js';

/** Events that have their sentence from the timeline. */
const inTimeline: ReadonlySet<string> = new Set<EventType>([
  'started',
  'failed',
  'election-timeout',
  'election-started',
  'election-won',
  'stepped-down',
  'leader-changed',
  'fault-injected',
  'fault-healed',
]);

const details: ReadonlySet<string> = new Set<EventType>([
  'adopted',
  'append-rejected',
  'configuration-changed',
  'founding',
  'log-compacted',
  'peer-connected',
  'peer-disconnected',
  'peer-lost',
  'progress-changed',
  'removed',
  'replication-started',
  'replication-stopped',
  'role-changed',
  'session-closed',
  'session-opened',
  'sessions-expired',
  'snapshot-receiving',
  'snapshot-restored',
  'snapshot-sent',
  'stopping',
  'vote-cast',
  'vote-received',
]);

/** Why a node that is being added founds no cluster. The verdict says that it is not a member yet. */
const usualWaits = ['listening', 'not-listed', 'not-a-member'];

const aboutStorage: ReadonlySet<string> = new Set<EventType>([
  'storage-fault',
  'disk-stalled',
  'disk-recovered',
  'write-failed',
  'log-read-failed',
  'torn-write-cut',
  'log-older-than-snapshot',
  'snapshot-failed',
]);

const cache = new WeakMap<Timeline, readonly FeedEvent[]>();

/** All events except the changes of the logs, oldest first. */
export function clusterEvents(history: History): readonly FeedEvent[] {
  const timeline = timelineOf(history);
  // Events at the same time stay in this order.
  const events =
    cache.get(timeline) ??
    [
      ...connectionEvents(history, timeline),
      ...stepDowns(timeline),
      ...timeline.elections.flatMap(electionEvents),
      ...newFollowers(timeline),
      ...history.events.between(-Infinity, Infinity).flatMap(nodeEvent),
      ...memberEvents(timeline),
      ...processEvents(timeline),
      ...faultEvents(timeline),
    ].sort((one, other) => one.t - other.t);
  cache.set(timeline, events);
  return events;
}

function electionEvents(election: Election): FeedEvent[] {
  const { key, candidate, lastLeader: leader, cause, rounds, outcome, until, term } = election;
  const events: FeedEvent[] = [];
  function add(t: number, content: EventContent, node = candidate): void {
    events.push({ key: `${key}/${events.length}`, t, node, topic: 'election', content });
  }
  const preVote = rounds[0]?.preVote ?? false;
  add(election.t, { kind: 'timeout', leader, cause, preVote });
  for (const round of rounds) {
    if (!round.preVote) add(round.t, { kind: 'campaign', term, afterPreVote: preVote });
    for (const { voter, castAt, refusal } of round.votes) {
      if (voter === candidate || (round.preVote && refusal === null)) continue;
      const isLate = outcome === 'won' && castAt > (until ?? Infinity);
      if (isLate && (refusal === null || refusal === 'leader-alive')) continue;
      add(castAt, { kind: 'vote', candidate, term, refusal }, voter);
    }
  }
  const votes = rounds.at(-1)?.votes.filter(isGranted).length ?? 0;
  if (until !== null && outcome === 'won') add(until, { kind: 'won', term, votes });
  if (until !== null && outcome === 'lost') add(until, { kind: 'not-elected' });
  return events;
}

function stepDowns({ tenures }: Timeline): FeedEvent[] {
  return tenures.flatMap(({ key, node, to: t, end: reason }, at) => {
    // The end of a process has its own sentence.
    if (t === null || reason === null || isExit(reason)) return [];
    const content = { kind: 'stepped-down', reason } as const;
    const lastsUntil = tenures[at + 1]?.from ?? Infinity;
    return [{ key: `${key}/end`, t, node, topic: 'tenure', content, lastsUntil }];
  });
}

function newFollowers({ knownLeaders }: Timeline): FeedEvent[] {
  return knownLeaders.flatMap(({ key, t, node, leader }) =>
    node === leader ? [] : { key, t, node, topic: 'tenure', content: { kind: 'follows', leader } },
  );
}

function memberEvents({ memberships }: Timeline): FeedEvent[] {
  return memberships.flatMap((change, at): FeedEvent[] => {
    const { t, node, joint } = change;
    const before = memberships[at - 1];
    if (!before) return [];
    const base = { key: `${change.key}/members`, t, node, topic: 'membership' } as const;
    const changes = memberChanges(before, change);
    if (Object.values(changes).flat().length > 0) {
      return [{ ...base, content: { kind: 'members', joint, ...changes } }];
    }
    return before.joint && !joint ? [{ ...base, content: { kind: 'joint-ended' } }] : [];
  });
}

function processEvents({ processEvents: all }: Timeline): FeedEvent[] {
  return all.map(({ key, t, node, what, how }, at) => {
    const next = all.find((one, later) => later > at && one.node === node);
    const lastsUntil = what === 'started' || what === 'resumed' ? t : (next?.t ?? Infinity);
    const content = { kind: 'process', what, how: what === 'crashed' ? how : null } as const;
    return { key, t, node, topic: 'process', content, lastsUntil };
  });
}

function faultEvents({ faults }: Timeline): FeedEvent[] {
  return faults.flatMap((fault): FeedEvent[] => {
    const { key, node, effect, owner, from, to } = fault;
    const base = { node, topic: 'fault', links: waysOf(node, fault) } as const;
    const content = { kind: 'fault', effect, owner } as const;
    const begin = { ...base, key, t: from, content, lastsUntil: to ?? Infinity };
    if (to === null) return [begin];
    return [begin, { ...base, key: `${key}/end`, t: to, content: { kind: 'healed' } }];
  });
}

/** Connections that closed although no process is known to have stopped: a real partition, or a node that runs elsewhere. */
function connectionEvents(history: History, { processEvents: all }: Timeline): FeedEvent[] {
  const isExplained = (id: string, t: number) => {
    const last = all.findLast((one) => one.node === id && one.t <= t);
    if (!last || last.what === 'started') return false;
    // A node notices just after a pause that its peers have given up on it.
    return last.what !== 'resumed' || t - last.t < 2_000;
  };
  const events: FeedEvent[] = [];
  const states = new Map<string, FeedEvent | 'connected' | 'explained'>();
  const entries = history.events.between(-Infinity, Infinity);
  for (const { key, t, node, event } of eventsOfType(entries, [
    'peer-connected',
    'peer-disconnected',
  ])) {
    const { peer } = event;
    const link = [node, peer].sort().join();
    const state = states.get(link);
    const links = waysOf(node, { peer, direction: 'both' });
    const base = { key: `${key}/link`, t, node, topic: 'fault', links } as const;
    if (event.type === 'peer-connected') {
      states.set(link, 'connected');
      if (typeof state !== 'object') continue;
      events.push({ ...state, lastsUntil: t }, { ...base, content: { kind: 'reconnected' } });
    } else if (state === 'connected') {
      const lost: FeedEvent = { ...base, content: { kind: 'disconnected' }, lastsUntil: Infinity };
      states.set(link, isExplained(node, t) || isExplained(peer, t) ? 'explained' : lost);
    }
  }
  return [...events, ...[...states.values()].filter((state) => typeof state === 'object')];
}

function nodeEvent(entry: EventLogEntry): FeedEvent[] {
  const { key, t, node } = entry;
  const as = (topic: FeedEvent['topic'], content: EventContent) => [
    { key, t, node, topic, content },
  ];
  if (entry.kind === 'gap') return as(null, { kind: 'gap', missing: entry.missing });
  const { event } = entry;
  const { type, text } = event;
  if (inTimeline.has(type)) return [];
  if (isEvent(event, ['transfer-started'])) {
    return as('tenure', { kind: 'handover', peer: event.to });
  }
  if (isEvent(event, ['log-truncated'])) {
    return as('log', { kind: 'truncated', from: event.from, to: event.to });
  }
  if (isEvent(event, ['snapshot-taken'])) return as('snapshot', { kind: event.type });
  if (isEvent(event, ['snapshot-sending'])) {
    return as('snapshot', { kind: event.type, peer: event.peer });
  }
  if (isEvent(event, ['snapshot-installed'])) {
    return as('snapshot', { kind: event.type, index: event.index });
  }
  const isDetail =
    details.has(type) ||
    (isEvent(event, ['transfer-ended']) && event.succeeded) ||
    (isEvent(event, ['founding-waits']) && usualWaits.includes(event.why));
  return as(aboutStorage.has(type) ? 'storage' : null, { kind: 'logged', text, isDetail });
}
