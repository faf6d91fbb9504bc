import { type EventOf, type EventType, isEvent } from '@quorate/contract';
import type { EventLogEntry } from '../event-log.js';

/** An event with its node and page time. */
export interface ReportedEvent<Type extends EventType = EventType> {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly run: string;
  readonly event: EventOf<Type>;
}

/** Checking the fields of an event is slow, and all events are read again for each new one. */
const checked = new WeakSet<EventLogEntry>();

/** The events of these types, oldest first. */
export function eventsOfType<Type extends EventType>(
  entries: readonly EventLogEntry[],
  types: readonly Type[],
): ReportedEvent<Type>[] {
  const wanted = new Set<string>(types);
  return entries
    .filter((entry): entry is EventLogEntry & ReportedEvent<Type> => {
      if (entry.kind !== 'event' || !wanted.has(entry.event.type)) return false;
      if (!checked.has(entry) && isEvent(entry.event, types)) checked.add(entry);
      return checked.has(entry);
    })
    .sort((one, other) => one.t - other.t);
}
