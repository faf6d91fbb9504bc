import { type EventOf, type EventType, isEvent } from '@quorate/contract';
import type { FeedEntry } from '../event-log.js';

/** An event with its node and page time. */
export interface Told<Type extends EventType = EventType> {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly run: string;
  readonly event: EventOf<Type>;
}

/** The events of these types, oldest first. */
export function told<Type extends EventType>(
  entries: readonly FeedEntry[],
  types: readonly Type[],
): Told<Type>[] {
  return entries
    .filter(
      (entry): entry is FeedEntry & Told<Type> =>
        entry.kind === 'event' && isEvent(entry.event, types),
    )
    .sort((one, other) => one.t - other.t);
}
