import type { BatchRequest } from '@quorate/contract';
import type { Outcome } from '@quorate/services';

/** The keys that an operation has removed. If its outcome is unknown, those that it may have removed. */
export function removedKeys(
  operation: BatchRequest['operations'][number],
  outcome: Outcome,
): string[] {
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
