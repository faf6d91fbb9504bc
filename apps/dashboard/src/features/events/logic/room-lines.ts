import type { History } from '../../../history/history.js';
import type { RoomChange } from '../../../history/room-log.js';
import { placeName } from '../../../text/cluster.js';
import { type FeedLine, lineOf } from './line.js';

/** When the store or a limited prefix became full, and when it had room again. */
export function roomLines(history: History, until: number, withPrefixes: boolean): FeedLine[] {
  return history.room.changes
    .between(-Infinity, until)
    .filter(({ prefix }) => withPrefixes || prefix === '')
    .map(({ t, prefix, ...change }) => {
      const text = `${placeName(prefix)} ${inWords(change)}`;
      return lineOf([{ key: `room/${t}/${prefix}`, t }], 'room', text);
    });
}

function inWords({ from, to }: Pick<RoomChange, 'from' | 'to'>): string {
  if (to === 'full') return 'is full';
  if (to === 'room') return 'has free space again';
  return from === 'full' ? 'has free space again, but is almost full' : 'is almost full';
}
