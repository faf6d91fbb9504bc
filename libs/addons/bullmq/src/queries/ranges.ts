import type { QueueAccess } from '../queue-access.js';

/** As in Redis, a range includes its end, and a negative position counts from the end. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** Converts a range to the arguments of `slice`, for a list of this length. */
export function boundsOf({ start, end }: Range, length: number): [from: number, to: number] {
  const [first, last] = [Math.trunc(start), Math.trunc(end)];
  const from = Math.max(first < 0 ? length + first : first, 0);
  return [from, Math.max(Math.min((last < 0 ? length + last : last) + 1, length), from)];
}

/** Lists the keys at these positions. It starts from the nearer end of the folder, so the last page is as cheap as the first. */
export async function keysInRange(
  access: QueueAccess,
  prefix: string,
  range: Range,
  isAscending = true,
): Promise<string[]> {
  const isNearStart = range.start >= 0 && range.start < 1000 && range.end >= -1;
  const length = isNearStart ? Infinity : await access.count(prefix);
  const [from, to] = boundsOf(range, length);
  if (from === to) return [];
  if (to <= length - from) {
    return (await access.list(prefix, { limit: to, reverse: !isAscending })).slice(from);
  }
  const fromEnd = await access.list(prefix, { limit: length - from, reverse: isAscending });
  return fromEnd.slice(length - to).reverse();
}
