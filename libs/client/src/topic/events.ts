import { parseCursor } from '@quorate/contract';
import type { Entry } from '../keys/entry.js';
import type { WatchEvent } from '../watch/events.js';
import type { TopicKeys } from './keys.js';
import type { Position } from './position.js';

/** To continue after an event, pass its `cursor` as `after`. */
export type TopicEvent<T> =
  | { readonly type: 'message'; readonly data: T; readonly cursor: string }
  /** Messages have expired before they were read. Or that is uncertain, because keys were removed or the cluster was restored. */
  | { readonly type: 'missed'; readonly cursor: string };

/** An event, with the position after it. */
type Step = { readonly position: Position } & (
  | { readonly type: 'message'; readonly data: unknown }
  | { readonly type: 'missed' }
);

/** The position after all messages up to the index of a watch's event. */
export function endOf(event: WatchEvent, keys: TopicKeys): Position {
  const clusterId = parseCursor(event.cursor)?.clusterId ?? null;
  const count = Number(counterIn(event, keys)?.value) || 0;
  return { clusterId, index: event.index + 1, offset: 0, count };
}

/** What an event of the watch means for a subscriber at a position. */
export function stepsIn(event: WatchEvent, keys: TopicKeys, from: Position): Step[] {
  const end = endOf(event, keys);
  // The indexes of another cluster do not show which messages are new.
  if (event.type === 'reset' && event.reason === 'other-cluster') {
    return [{ type: 'missed', position: end }];
  }
  const counter = counterIn(event, keys);
  if (event.type !== 'reset' && counter === undefined) return [];

  const messages = entriesIn(event)
    .filter(({ key, index }) => key.startsWith(keys.batches) && index >= from.index)
    .sort((a, b) => a.index - b.index)
    .flatMap((batch) =>
      messagesIn(batch).map((data, i) => ({ data, index: batch.index, offset: i + 1 })),
    )
    .filter(({ index, offset }) => index > from.index || offset > from.offset);

  const before = Math.max(end.count - messages.length, 0);
  const steps = messages.map(({ data, ...place }, i): Step => {
    return { type: 'message', data, position: { ...end, ...place, count: before + i + 1 } };
  });
  const wasRemoved = from.count > 0 && (counter?.createdIndex ?? Infinity) > from.index;
  if (before === from.count && !wasRemoved) return steps;
  const position = messages.length === 0 ? end : { ...from, count: before };
  return [{ type: 'missed', position }, ...steps];
}

function entriesIn(event: WatchEvent): readonly Entry[] {
  if (event.type === 'progress') return [];
  if (event.type === 'reset') return event.items;
  return event.changes.flatMap((change) => (change.type === 'set' ? [change.entry] : []));
}

function counterIn(event: WatchEvent, keys: TopicKeys): Entry | undefined {
  return entriesIn(event).findLast(({ key }) => key === keys.count);
}

/** A damaged batch must not stop all subscribers. The counter shows that its messages are missing. */
function messagesIn(batch: Entry): unknown[] {
  try {
    const messages = batch.json();
    return Array.isArray(messages) ? messages : [];
  } catch {
    return [];
  }
}
