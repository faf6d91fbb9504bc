import type { Client } from '../client.js';
import type { CallOptions } from '../options.js';

/** What an add-on stores for itself gives way when a room is fuller than this. */
const givesWayFrom = 2 / 3;
/** It may always keep this share of that room. */
const keptShare = 1 / 20;

export interface RoomShortage {
  /** How far the use is above two thirds of the room. Of several rooms, the largest excess. */
  readonly excessBytes: number;
  /** What the caller may keep in any case. Of several rooms above the mark, the smallest decides. */
  readonly keepBytes: number;
}

/**
 * Whether the keys with a prefix have to give way. Resolves with null while the store, and each limited prefix that contains
 * this one, is at most two thirds full. It costs one read that visits no key, and it sees all removals that have resolved.
 */
export async function roomShortage(
  db: Client,
  prefix: string,
  options: CallOptions = {},
): Promise<RoomShortage | null> {
  return (await readSpace(db, prefix, options)).shortage;
}

/** Like `roomShortage`, and also returns how many bytes can be added before there is a shortage. */
export async function readSpace(
  db: Client,
  prefix: string,
  options: CallOptions,
): Promise<{ shortage: RoomShortage | null; bytesUntilShortage: number }> {
  const { items, quota } = await db.limits(prefix, options);
  const rooms = [quota, ...items.filter((limit) => (db.prefix + prefix).startsWith(limit.prefix))];
  const limited = rooms.flatMap(({ usedBytes, limitBytes }) => {
    if (limitBytes === null) return [];
    const excessBytes = usedBytes - Math.floor(limitBytes * givesWayFrom);
    return [{ excessBytes, keepBytes: Math.floor(limitBytes * keptShare) }];
  });
  const excessBytes = Math.max(...limited.map((room) => room.excessBytes));
  if (excessBytes <= 0) return { shortage: null, bytesUntilShortage: -excessBytes };
  const short = limited.filter((room) => room.excessBytes > 0);
  const keepBytes = Math.min(...short.map((room) => room.keepBytes));
  return { shortage: { excessBytes, keepBytes }, bytesUntilShortage: 0 };
}
