import { type Cursor, parseCursor, type WatchQuery } from '@quorate/contract';
import { badRequest } from '@quorate/http';
import { checkKey, checkLength, checkLockName } from '../requests/checks.js';
import type { WatchRequest } from './watch-hub.js';

/**
 * An `EventSource` connects again with its first URL, so its header takes precedence over `after`.
 * @throws HttpError 400, 413
 */
export function watchRequest(
  { prefix, key, lock, after = '' }: WatchQuery,
  lastEventId = '',
): Omit<WatchRequest, 'clusterId'> {
  for (const one of prefix) checkLength('prefix', one);
  for (const one of key) checkKey(one);
  for (const one of lock) checkLockName(one);
  return {
    selection: { prefix, key, lock },
    after: cursorIn('Last-Event-ID', lastEventId) ?? cursorIn('after', after),
  };
}

function cursorIn(name: string, text: string): Cursor | null {
  const cursor = parseCursor(text);
  if (cursor !== null || text === '') return cursor;
  throw badRequest(
    `${name}='${text.slice(0, 100)}' is neither the id of an event nor a log index.`,
  );
}
