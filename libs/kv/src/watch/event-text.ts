import {
  type Cursor,
  cursorText,
  type ErrorBody,
  type ResetReason,
  type WatchedChange,
} from '@quorate/contract';
import { foundValue, lockHolder } from '../requests/kv-answers.js';
import type { Change } from '../store/changes.js';
import type { SelectedState } from './selected-state.js';

// Server-sent events whose data is a `WatchEvent`. A reader drops an event that lacks the empty line at its end. The id
// comes last, so that it has all the data even if it takes the id at once.

/** How soon an `EventSource` connects again. */
export const retryText = 'retry: 500\n\n';

/** One event in many pieces, because the state can be large. Each key has its own line. */
export function* resetText(
  cursor: Cursor,
  reason: ResetReason,
  { locks, keys }: SelectedState,
): Generator<string, void, undefined> {
  const fields = `"type":"reset","index":${cursor.index},"reason":"${reason}"`;
  yield `event: reset\ndata: {${fields},"locks":${JSON.stringify(locks)},"items":[`;
  let comma = '';
  for (const [key, stored] of keys) {
    yield `${comma}\ndata: ${JSON.stringify({ key, ...foundValue(stored) })}`;
    comma = ',';
  }
  yield `]}\nid: ${cursorText(cursor)}\n\n`;
}

/** @param changes the results of `changeJson` */
export function changeText(cursor: Cursor, changes: readonly string[]): string {
  const data = `{"type":"change","index":${cursor.index},"changes":[${changes.join(',')}]}`;
  return `event: change\ndata: ${data}\nid: ${cursorText(cursor)}\n\n`;
}

export function progressText(cursor: Cursor): string {
  const data = `{"type":"progress","index":${cursor.index}}`;
  return `event: progress\ndata: ${data}\nid: ${cursorText(cursor)}\n\n`;
}

export function endText(error: ErrorBody): string {
  return `event: end\ndata: ${JSON.stringify({ type: 'end', error })}\n\n`;
}

export function changeJson(change: Change): string {
  return JSON.stringify(watchedChange(change));
}

function watchedChange(change: Change): WatchedChange {
  if (change.type === 'set') return { type: 'set', key: change.key, ...foundValue(change.stored) };
  if (change.type !== 'lock') return change;
  return { ...change, holder: change.holder && lockHolder(change.name, change.holder) };
}
