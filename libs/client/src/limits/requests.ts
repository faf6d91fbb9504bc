import { limitSizeAdvice, parseLimitSize, type Usage } from '@quorate/contract';
import { must } from '../error.js';
import type { HttpRequest } from '../http/endpoint.js';
import type { Query } from '../http/urls.js';
import { readQuery } from '../keys/key-call.js';
import type { ReadOptions } from '../options.js';
import type { Scope } from '../scope/scope.js';

export function setLimitRequest(scope: Scope, prefix: string, size: number | string): HttpRequest {
  const query = { prefix: limitedPrefix(scope, prefix), size: String(size) };
  must(
    parseLimitSize(query.size) !== null,
    `The limit must be a number of bytes, ${limitSizeAdvice}.`,
  );
  return { method: 'PUT', path: '/limits', query };
}

export function removeLimitRequest(scope: Scope, prefix: string): HttpRequest {
  return { method: 'DELETE', path: '/limits', query: { prefix: limitedPrefix(scope, prefix) } };
}

/** The query of a read about a prefix, which may be empty. */
export function prefixQuery(scope: Scope, prefix: string, options: ReadOptions): Query {
  return { prefix: scope.full(prefix, 'prefix') || undefined, ...readQuery(options) };
}

/** Limits keep their full prefixes, because a limit can lie above the scope. */
export function usageWithin(scope: Scope, usage: Usage): Usage {
  return {
    ...usage,
    largestFolders: usage.largestFolders.map((one) => ({
      ...one,
      prefix: scope.relative(one.prefix),
    })),
    largestKeys: usage.largestKeys.map((one) => ({ ...one, key: scope.relative(one.key) })),
  };
}

function limitedPrefix(scope: Scope, prefix: string): string {
  const full = scope.full(prefix, 'prefix');
  must(full !== '', 'The prefix is empty. The quota limits the whole store.');
  return full;
}
