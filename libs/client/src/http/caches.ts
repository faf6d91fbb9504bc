import { requestIdHeader } from '@quorate/contract';
import { QuorateError } from '../error.js';
import type { WholeResponse } from './transport.js';

// Keeps caches from answering in the place of a node.

/** Drawn once, because Next.js refuses random numbers while it prerenders a page. */
const ownName = Math.random().toString(36).slice(2);
let requests = 0;

/** A cache that compares headers has no answer for a request with a new id, even if the node is too old to repeat it. */
export function newRequestId(): string {
  return `${++requests}_${ownName}`;
}

/** @throws QuorateError `cached-answer` */
export function checkRequestId(url: string, id: string, { headers }: WholeResponse): void {
  const repeated = headers.get(requestIdHeader);
  // An older node does not repeat the id. A proxy may remove the header, or double it.
  if (repeated === null || repeated.split(',')[0] === id) return;
  const message = `A cache has answered for ${url} with the answer to an earlier request. Turn off the cache for this URL, in the proxy or in fetch.`;
  // A cache may also pass the request on, to refresh its copy.
  throw new QuorateError('cached-answer', message, { outcome: 'unknown', url });
}

/**
 * With `internal`, Next.js passes a request on untouched. Otherwise `no-store` would fail the build of a static page, and
 * with it the calls of other pages in the same batch.
 */
const noStore = { cache: 'no-store', next: { internal: true } } as const;
let takesNoStore: boolean | undefined;

/** The options that turn off the cache of `fetch`. Cloudflare Workers with an early compatibility date refuse them. */
export function withoutCache(): Partial<typeof noStore> {
  try {
    takesNoStore ??= Boolean(new Request('http://localhost', { method: 'GET', ...noStore }));
  } catch {
    takesNoStore = false;
  }
  return takesNoStore ? noStore : {};
}
