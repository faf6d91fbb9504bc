import type { EventLogEntry } from '../../../history/event-log.js';
import type { History } from '../../../history/history.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';
import { timelineOf } from '../../../history/timeline/timeline.js';

/**
 * A node lists the cluster's features whenever it learns them, as after a bootstrap, a join or a
 * restart. They are news only from a leader that has just added them with a configuration entry.
 */
export function listsKnownFeatures(entry: EventLogEntry, history: History): boolean {
  if (entry.kind !== 'event' || entry.event.type !== 'features-enabled') return false;
  const { node, t, event: report } = entry;
  const tenure = timelineOf(history).tenures.findLast((one) => one.node === node && one.from <= t);
  if (!tenure || t > (tenure.to ?? t)) return true;
  const asLeader = history.events.of(node).entries.between(tenure.from, t);
  return !eventsOfType(asLeader, ['configuration-changed']).some(
    ({ event }) => !event.committed && event.seq < report.seq,
  );
}
