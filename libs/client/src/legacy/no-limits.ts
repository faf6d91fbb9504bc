import type { NodeStatus, PrefixLimitList } from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import type { CallOptions } from '../options.js';

// Nodes before 0.5 have no limits by prefix.

/** Throws `older-member` if the node lacks the route, and any other error as it is. */
export function explainMissingRoute(cause: unknown): never {
  if (!(cause instanceof QuorateError) || cause.code !== 'not-found') throw cause;
  const { url } = cause;
  const message = `${url ?? 'The node'} is too old to know limits and usage by prefix. Nothing was changed. Upgrade all members.`;
  throw new QuorateError('older-member', message, { retryable: true, url, cause });
}

/**
 * The room of a cluster with an older node. No limit exists there, and the first releases have no quota either.
 * @throws the failure of `limits`, if it has another cause
 */
export async function roomWithoutLimits(
  db: { status(options: CallOptions): Promise<NodeStatus> },
  failure: unknown,
  options: CallOptions,
): Promise<PrefixLimitList> {
  if (!hasCode(failure, 'older-member')) throw failure;
  const { quota = { usedBytes: 0, limitBytes: null } } = await db.status(options);
  return { items: [], quota };
}
