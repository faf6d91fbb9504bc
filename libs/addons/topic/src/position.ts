import { type Cursor, cursorText, must, parseCursor } from '@quorate/client/internals';

/** A place between two messages. Each batch of a topic has a log index of its own, because all of them write the counter. */
export interface Position extends Cursor {
  /** The number of messages before this place in the batch of the index. */
  readonly offset: number;
  /** The number of messages before this place in the whole topic. */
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
