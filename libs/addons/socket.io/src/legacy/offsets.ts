import type { MessageLog } from '../message-log.js';

/**
 * An offset from a server of release 0.3 names a message, but not its place. The messages of such a server expire sooner than
 * others. So the log is complete only after a message of that server.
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
