import type { Received } from '../received.js';
import { type Election, electionsOf, electionTypes } from './elections.js';
import { type KnownLeader, knownLeadersOf, knownLeaderTypes } from './known-leaders.js';
import { type FaultSpan, faultsOf, faultTypes } from './faults.js';
import { processTypes, type ProcessEvent, processEventsOf } from './process-events.js';
import { recoveriesOf } from './recoveries.js';
import { type MembershipChange, membershipsOf, membershipTypes } from './memberships.js';
import { type Tenure, tenuresOf, tenureTypes } from './tenures.js';
import { eventsOfType } from './reported-event.js';

/** Everything that happened, derived from the history. Each list is sorted, oldest first. */
export interface Timeline {
  readonly elections: readonly Election[];
  readonly tenures: readonly Tenure[];
  readonly knownLeaders: readonly KnownLeader[];
  readonly memberships: readonly MembershipChange[];
  readonly faults: readonly FaultSpan[];
  readonly processEvents: readonly ProcessEvent[];
}

const allTypes = [
  ...electionTypes,
  ...tenureTypes,
  ...knownLeaderTypes,
  ...membershipTypes,
  ...faultTypes,
  ...processTypes,
];

const cache = new WeakMap<Received, { readonly stamp: string; readonly timeline: Timeline }>();

/** Cached until a record arrives that can change it. */
export function timelineOf(history: Received): Timeline {
  const stamp = stampOf(history);
  const last = cache.get(history);
  if (last?.stamp === stamp) return last.timeline;
  const entries = history.events.nodes.flatMap((node) => history.events.of(node).entries.all());
  const events = eventsOfType(entries, allTypes);
  const processEvents = processEventsOf(history, events);
  const timeline = {
    elections: electionsOf(events),
    tenures: tenuresOf(history, events, processEvents),
    knownLeaders: knownLeadersOf(events),
    memberships: [...membershipsOf(events), ...recoveriesOf(history)].sort((a, b) => a.t - b.t),
    faults: faultsOf(history, events),
    processEvents,
  };
  cache.set(history, { stamp, timeline });
  return timeline;
}

function stampOf(history: Received): string {
  const logs = history.events.nodes.map((node) => history.events.of(node).entries);
  const heard = [...logs, history.processes, history.recoveries].map(
    ({ length, dropped }) => length + dropped,
  );
  const nodes = [...history.nodes.values()].filter(({ frames }) => frames.length > 0).length;
  return [...heard, nodes].join();
}
