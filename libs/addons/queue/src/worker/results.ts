import type { Operation } from '@quorate/client';
import { isObject, maxTxnOperations, must, tagOf } from '@quorate/client/internals';

// A handler may return and throw anything.

/** The end of a job takes two operations. */
const maxWrites = maxTxnOperations - 2;
const maxErrorLength = 1000;

/** @throws QuorateError `invalid-argument`, also for writes that would be ignored */
export function writesOf(result: unknown): Operation[] {
  const { writes = [], write } = isObject(result) ? result : {};
  must(
    ![result, write].flat().some(looksLikeWrite),
    'A handler must return its operations as { writes: [...] }. They were not applied.',
  );
  must(
    Array.isArray(writes) && writes.length <= maxWrites,
    `The writes of a job must be a list of at most ${maxWrites} operations.`,
  );
  return writes as Operation[];
}

function looksLikeWrite(part: unknown): boolean {
  const types: unknown[] = ['set', 'remove', 'touch', 'increment'];
  return isObject(part) && typeof part.key === 'string' && types.includes(part.type);
}

/** The message of an error, and that of its cause. */
export function textOf(error: unknown): string {
  const cause = isObject(error) && error.cause !== undefined ? ` (${messageOf(error.cause)})` : '';
  return (messageOf(error) + cause).slice(0, maxErrorLength);
}

function messageOf(error: unknown): string {
  if (isObject(error) && typeof error.message === 'string') return error.message;
  try {
    return isObject(error) ? JSON.stringify(error) : String(error);
  } catch {
    return `A value of the type ${tagOf(error)} was thrown.`;
  }
}
