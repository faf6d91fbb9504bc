import type { MessageLog } from '../message-log.js';

/**
 * Finds the place for an offset from a server of release 0.3, which names a message but not its place. The messages of such a
 * server expire sooner than others, so the log may have gaps. This returns null unless the log still has a message of that server
 * at or before the place, which proves that none of its later messages has expired.
 */
export function placeOfOlderOffset(log: MessageLog, readId: string, server: string): number | null {
  const [from, number] = readId.split(':');
  let found: number | null = null;
  for (let place = log.last; place > log.floor; place--) {
    const kept = log.at(place);
    if (kept?.from === from && kept?.number === Number(number)) found = place;
    if (found !== null && kept?.from === server) return found;
  }
  return null;
}
