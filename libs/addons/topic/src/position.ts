import { type Cursor, cursorText, must, parseCursor } from '@quorate/client/internals';

/**
 * A position between two messages. A log index identifies at most one batch of a topic, because all batches write the
 * topic's counter, and two writes of one key never share an index.
 */
export interface Position extends Cursor {
  /** The number of messages before this position in the batch with this log index. */
  readonly offset: number;
  /** The number of messages before this position in the whole topic. */
  readonly count: number;
}

export function cursorOf(name: string, position: Position): string {
  return [name, cursorText(position), position.offset, position.count].join('/');
}

/** @throws QuorateError `invalid-argument` */
export function positionOf(name: string, cursor: unknown): Position {
  const [, topic, place = '', offset, count] =
    /^([^/]+)\/([^/]+)\/(\d{1,15})\/(\d{1,15})$/.exec(String(cursor)) ?? [];
  const inLog = parseCursor(place);
  must(
    topic === name && inLog !== null && inLog.index > 0,
    `The option after is no cursor of the topic '${name}'. Pass the cursor of an event, or the result of cursor().`,
  );
  return { ...inLog, offset: Number(offset), count: Number(count) };
}
