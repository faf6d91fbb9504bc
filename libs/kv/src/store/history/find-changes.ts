import { sortKeyOf } from '../memory/key-record.js';
import { MAX_PAGE_BYTES } from '../queries/list-keys.js';
import type { ChangePlace, PastChange } from './change-block.js';
import type { KeyHistory } from './key-history.js';

/** One page searches this much of the history, not counting values. That bounds its CPU time. */
const MAX_SEARCHED_BYTES = 1024 * 1024;

export interface ChangeRange {
  readonly selected: { readonly key: string } | { readonly prefix: string };
  /** Only changes of this entry and later ones. At least the history's `completeFrom`. */
  readonly from: number;
  /** Only changes older than this one. */
  readonly after: ChangePlace | null;
  readonly limit: number;
}

export interface FoundChanges {
  readonly items: PastChange[];
  /** `after` for the next page; null if the range has ended. */
  readonly next: ChangePlace | null;
}

/** Returns changes, newest first. The page ends before `MAX_PAGE_BYTES`, or after one change. */
export function findChanges(
  { blocks }: KeyHistory,
  { selected, from, after, limit }: ChangeRange,
  maxSearchedBytes = MAX_SEARCHED_BYTES,
): FoundChanges {
  const first = sortKeyOf('key' in selected ? selected.key : selected.prefix);
  // UTF-8 never has the byte 0xff.
  const end = first + ('key' in selected ? '\0' : '\xff');
  const items: PastChange[] = [];
  let [pageBytes, searchedBytes] = [0, 0];
  let next = after;
  for (const block of blocks.toReversed()) {
    if (after !== null && !isOlder(block.placeAt(0), after)) continue;
    for (const at of block.newestFirst()) {
      const place = block.placeAt(at);
      if (place.index < from) return { items, next: null };
      if (after !== null && !isOlder(place, after)) continue;
      if (searchedBytes >= maxSearchedBytes) return { items, next };
      searchedBytes += block.headBytesAt(at);
      if (block.hasKeyIn(at, first, end)) {
        if (items.length === limit) return { items, next };
        const change = block.changeAt(at);
        pageBytes += block.headBytesAt(at) + (change.former?.value.length ?? 0);
        if (items.length > 0 && pageBytes > MAX_PAGE_BYTES) return { items, next };
        items.push(change);
      }
      next = place;
    }
  }
  return { items, next: null };
}

function isOlder(a: ChangePlace, b: ChangePlace): boolean {
  return a.index < b.index || (a.index === b.index && a.position < b.position);
}
