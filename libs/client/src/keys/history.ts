import type { HistoryPage, KeyChange } from '@quorate/contract';
import { checkNames, isObject } from '../arguments/check-options.js';
import { isWholeNumber, must } from '../error.js';
import type { Query } from '../http/urls.js';
import type { HistoryOptions } from '../options.js';
import type { Scope } from '../scope/scope.js';
import { Entry } from './entry.js';
import { readQuery } from './key-call.js';
import { maxPage } from './ranges.js';

/** What one log entry has done to one key. */
export interface HistoryItem extends Omit<KeyChange, 'former'> {
  /** The key before the change. null for `create`, and if the key had a TTL or a lease. */
  readonly former: Entry | null;
}

/** The recent changes of a key or prefix. */
export interface HistoryResult extends Omit<HistoryPage, 'items' | 'next'> {
  /** Newest first. */
  readonly items: readonly HistoryItem[];
  /** Pass it as `after` for older changes; null if there are none. */
  readonly next: string | null;
}

/** The parameter that selects the keys, with its full name. */
export function historySelection(scope: Scope, selected: string | { readonly prefix: string }) {
  if (!isObject(selected)) return { key: scope.full(selected) };
  checkNames('the first argument of history', selected, ['prefix']);
  return { prefix: scope.full(selected.prefix, 'prefix') };
}

/** Reads pages until they have `limit` changes, because a node may end a page early. */
export async function readHistory(
  scope: Scope,
  options: HistoryOptions,
  readPage: (query: Query, isFirst: boolean) => Promise<HistoryPage>,
): Promise<HistoryResult> {
  const { from, limit = 100 } = options;
  must(
    limit === Infinity || isWholeNumber(limit, 1, Infinity),
    'limit must be a whole number from 1.',
  );
  const items: HistoryItem[] = [];
  const read = async (after: string | null | undefined, isFirst: boolean) => {
    const range = {
      from,
      after: after ?? undefined,
      limit: Math.min(limit - items.length, maxPage),
    };
    const page = await readPage({ ...range, ...readQuery(options) }, isFirst);
    for (const change of page.items) {
      const key = scope.relative(change.key);
      items.push({ ...change, key, former: change.former && new Entry(key, change.former) });
    }
    return page;
  };
  let page = await read(options.after, true);
  // The changes are those up to the first page's index, and only the last page knows where they
  // end.
  const { appliedIndex } = page;
  while (page.next !== null && items.length < limit) page = await read(page.next, false);
  return { ...page, items, appliedIndex };
}
