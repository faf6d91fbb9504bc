import { KeyList, KeySearch, type PrefixRemoved } from '@quorate/contract';
import { isWholeNumber, must, QuorateError } from '../error.js';
import type { Schema } from '../http/endpoint.js';
import type { Query } from '../http/urls.js';
import type { CountOptions, ListOptions } from '../options.js';
import type { Scope } from '../scope/scope.js';
import { Entry } from './entry.js';
import { readQuery } from './key-call.js';

// Calls for all keys with a prefix, which take one request for each thousand keys.

export const maxPage = 1000;

/** A key without its value. */
export interface ListedKey {
  readonly key: string;
  /** The size of the value. */
  readonly bytes: number;
  /** Index of the log entry that last wrote the key. */
  readonly index: number;
}

function rangeQuery(scope: Scope, prefix: string, options: CountOptions) {
  // With a scope's prefix, an empty cursor would become a key, and hide a reversed list.
  const after = options.after ?? '';
  return {
    prefix: scope.full(prefix, 'prefix'),
    after: after === '' ? undefined : scope.full(after, 'option after'),
    reverse: options.reverse === true || undefined,
    ...readQuery(options),
  };
}

export function countQuery(scope: Scope, prefix: string, options: CountOptions): Query {
  return { ...rangeQuery(scope, prefix, options), count: true };
}

export async function* listPages(
  scope: Scope,
  prefix: string,
  options: ListOptions,
  readPage: <Page>(query: Query, schema: Schema<Page>, isFirst: boolean) => Promise<Page>,
): AsyncGenerator<Entry | ListedKey, void> {
  const keysOnly = options.keysOnly === true || undefined;
  const range = { ...rangeQuery(scope, prefix, options), keysOnly };
  let { after } = range;
  let left = options.limit ?? Infinity;
  must(
    left === Infinity || isWholeNumber(left, 0, Infinity),
    'limit must be a whole number from 0.',
  );
  for (let isFirst = true; left > 0; isFirst = false) {
    const query = { ...range, after, limit: Math.min(left, maxPage) };
    const { items, next } = await readPage<KeyList | KeySearch>(
      query,
      keysOnly ? KeySearch : KeyList,
      isFirst,
    );
    for (const item of items) {
      const key = scope.relative(item.key);
      yield 'value' in item ? new Entry(key, item) : { ...item, key };
    }
    if (next === null) return;
    after = next;
    left -= items.length;
  }
}

export async function removePages(
  removePage: (isFirst: boolean) => Promise<PrefixRemoved>,
): Promise<{ removed: number }> {
  let removed = 0;
  try {
    for (let isFirst = true; ; isFirst = false) {
      const page = await removePage(isFirst);
      removed += page.removed;
      if (!page.more) return { removed };
    }
  } catch (cause) {
    if (removed === 0) throw cause;
    const { code, retryable, status, url } = cause as QuorateError;
    const message = `At least ${removed} keys were removed before the error '${code}'. Retry the call for the rest.`;
    throw new QuorateError(code, message, { outcome: 'unknown', retryable, status, url, cause });
  }
}
