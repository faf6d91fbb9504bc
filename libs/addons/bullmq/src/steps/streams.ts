import { uniqueName } from '../unique-name.js';
import type { Write } from './draft.js';
import type { Reserve } from './reserve.js';

// A stream has one key for the events of each transaction. Their order is that of the keys' indexes, so writers need no shared
// sequence number. Each transaction also writes the stream's weight or its gap, so no two keys of a stream have the same index.

/** An event has the weight 1. A larger event counts once for each such length, so a limit on the weight also limits the bytes. */
const charactersOfOneEvent = 512;

export function weightKeyOf(stream: string): string {
  return `${stream}-weight`;
}

export function streamOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/'));
}

export function weightIn(key: string): number {
  return Number(key.slice(key.lastIndexOf('-') + 1));
}

/** An entry without events, whose index is that of the latest events that were not stored. It is trimmed like any other entry. */
export function gapKeyOf(stream: string): string {
  return `${stream}/~gap-0`;
}

/** @param paying if a reserve must pay, the same transaction removes the events again. They then reach only running listeners. */
export function writesOfEvents(stream: string, events: string[], paying: Reserve[]): Write[] {
  const value = `[${events.join()}]`;
  const weight = Math.max(events.length, Math.floor(value.length / charactersOfOneEvent));
  const key = `${stream}/${uniqueName()}-${weight}`;
  const set: Write = { type: 'set', key, value };
  const count = (by: number): Write => ({ type: 'increment', key: weightKeyOf(stream), by });
  if (paying.length === 0) return [set, count(weight)];
  const gap: Write = { type: 'set', key: gapKeyOf(stream), value: '[]' };
  // `clean` must work even if the gap cannot be paid for.
  return [set, paying.some(({ isEmpty }) => isEmpty) ? count(0) : gap, { type: 'remove', key }];
}
