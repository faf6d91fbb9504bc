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
  const { items, quota } = await db.limits(prefix, options);
  const rooms = [quota, ...items.filter((limit) => (db.prefix + prefix).startsWith(limit.prefix))];
  const short = rooms.flatMap(({ usedBytes, limitBytes }) => {
    if (limitBytes === null) return [];
    const excessBytes = usedBytes - Math.floor(limitBytes * givesWayFrom);
    return excessBytes > 0 ? [{ excessBytes, keepBytes: Math.floor(limitBytes * keptShare) }] : [];
  });
  if (short.length === 0) return null;
  return {
    excessBytes: Math.max(...short.map(({ excessBytes }) => excessBytes)),
    keepBytes: Math.min(...short.map(({ keepBytes }) => keepBytes)),
  };
}
