import { uniqueName } from '../unique-name.js';
import type { Write } from './draft.js';

// A stream has one key for the events of each transaction. Their order is that of the keys' indexes, so writers need no shared
// sequence number. Each transaction also writes the stream's weight, so no two keys of a stream have the same index.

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

/** @param isKept if false, the same transaction removes the events again. They then take no room, and reach only running listeners. */
export function writesOfEvents(stream: string, events: string[], isKept: boolean): Write[] {
  const value = `[${events.join()}]`;
  const weight = Math.max(events.length, Math.floor(value.length / charactersOfOneEvent));
  const key = `${stream}/${uniqueName()}-${weight}`;
  return [
    { type: 'set', key, value },
    { type: 'increment', key: weightKeyOf(stream), by: isKept ? weight : 0 },
    ...(isKept ? [] : [{ type: 'remove', key } as const]),
  ];
}
