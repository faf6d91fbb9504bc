import type { BatchFailure, BatchRequest } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import type { RequestContext } from '../requests/request-context.js';
import type { Outcome } from './batch-answer.js';

type Operation = BatchRequest['operations'][number];

/** Audits a request that has removed several keys. Removing one key is an ordinary write on every route. */
export function auditRemovals(
  context: RequestContext,
  operations: readonly Operation[],
  outcomes: readonly Outcome[],
): void {
  if (context.audit === undefined) return;
  const removedKeys: string[] = [];
  let failure: BatchFailure | undefined;
  outcomes.forEach((outcome, i) => {
    const operation = operations[i];
    for (const key of operation === undefined ? [] : keysRemovedBy(operation, outcome)) {
      removedKeys.push(key);
      if ('error' in outcome) failure = outcome;
    }
  });
  if (removedKeys.length <= 1) return;
  context.audit({ removedKeys, error: failure && new HttpError(failure.status, failure.error) });
}

/** The keys that an operation has removed. If its outcome is unknown, the keys that it may have removed. */
function keysRemovedBy(operation: Operation, outcome: Outcome): string[] {
  if (operation.type !== 'remove' && operation.type !== 'txn') return [];
  const isUnknown = 'error' in outcome && outcome.error.outcome === 'unknown';
  if (operation.type === 'remove') return isUnknown || hasRemoved(outcome) ? [operation.key] : [];

  const { then = [], else: otherwise = [] } = operation;
  if (isUnknown) {
    return [...then, ...otherwise].filter(({ type }) => type === 'remove').map(({ key }) => key);
  }
  if (!('succeeded' in outcome)) return [];
  return (outcome.succeeded ? then : otherwise)
    .filter(({ type }, i) => type === 'remove' && hasRemoved(outcome.results[i] ?? {}))
    .map(({ key }) => key);
}

function hasRemoved(result: object): boolean {
  return 'existed' in result && result.existed === true;
}
