import type { Entry, WatchEvent } from '@quorate/client';
import { parseCursor } from '@quorate/client/internals';
import { messagesIn } from './batches.js';
import type { TopicKeys } from './keys.js';
import type { Position } from './position.js';

/** To continue after an event, pass its `cursor` as `after`. */
export type TopicEvent<T> =
  | { readonly type: 'message'; readonly data: T; readonly cursor: string }
  /**
   * Messages have expired or were removed before this subscriber read them. This event is also emitted when that is
   * uncertain, as after a restore.
   */
  | { readonly type: 'missed'; readonly cursor: string };

/** An event for a subscriber, with the subscriber's position after that event. */
export type Step = { readonly position: Position } & (
  | { readonly type: 'message'; readonly data: unknown }
  | { readonly type: 'missed' }
);

/** The end of the topic at one index of Raft's log: the position after all messages up to that index. */
export interface End extends Position {
  /** The log index at which the topic's counter was created; Infinity if the topic has no counter. */
  readonly firstIndex: number;
}

export function endOf(event: WatchEvent, keys: TopicKeys): End {
  const clusterId = parseCursor(event.cursor)?.clusterId ?? null;
  const counter = counterIn(event, keys);
  const [count, firstIndex] = [Number(counter?.value) || 0, counter?.createdIndex ?? Infinity];
  return { clusterId, index: event.index + 1, offset: 0, count, firstIndex };
}

/** Turns an event of the watch into the steps for a subscriber that is at the position `from`. */
export function stepsIn(event: WatchEvent, keys: TopicKeys, from: Position): Step[] {
  if (counterIn(event, keys) === undefined) return [];
  const end = endOf(event, keys);
  const messages = writtenIn(event)
    .filter(({ key }) => key.startsWith(keys.batches))
    .flatMap(messagesIn);
  const gap = gapBefore(messages.length - countAlreadyRead(event.index, from), from, end);
  const steps = messageSteps(event.index, messages, gap?.position ?? from);
  return gap === null ? steps : [gap, ...steps];
}

/**
 * Returns the step `missed` if messages between the two positions are gone, and otherwise null.
 * @param kept the number of messages between the two positions that can still be read
 */
export function gapBefore(kept: number, from: Position, end: End): Step | null {
  const count = Math.max(end.count - kept, 0);
  const wasRemoved = from.count > 0 && end.firstIndex > from.index;
  if (count === from.count && !wasRemoved) return null;
  // With a count, an index before the topic's first write would later look like that of a removed topic.
  const index = from.count === 0 ? Math.max(from.index, end.firstIndex) : from.index;
  return { type: 'missed', position: kept <= 0 ? end : { ...from, index, count } };
}

/** How many messages of the batch with this index come before the position. */
export function countAlreadyRead(index: number, position: Position): number {
  return index === position.index ? position.offset : 0;
}

/** The steps for those messages of a batch that come after the position. */
export function messageSteps(index: number, messages: readonly unknown[], from: Position): Step[] {
  const read = countAlreadyRead(index, from);
  return messages.slice(read).map((data, i) => {
    const position = { ...from, index, offset: read + i + 1, count: from.count + i + 1 };
    return { type: 'message', data, position };
  });
}

/** The entries that an event of a watch has written or listed. */
export function writtenIn(event: WatchEvent): readonly Entry[] {
  if (event.type === 'progress') return [];
  if (event.type === 'reset') return event.items;
  return event.changes.flatMap((change) => (change.type === 'set' ? [change.entry] : []));
}

function counterIn(event: WatchEvent, keys: TopicKeys): Entry | undefined {
  return writtenIn(event).findLast(({ key }) => key === keys.count);
}
