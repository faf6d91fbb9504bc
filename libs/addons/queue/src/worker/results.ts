import type { Operation } from '@quorate/client';
import { isObject, maxTxnOperations, must, tagOf } from '@quorate/client/internals';

// A handler may return and throw anything.

/** Finishing a job takes two of the operations of its transaction. */
const maxWrites = maxTxnOperations - 2;
const maxErrorLength = 1000;

/**
 * A list in the field `writes` is the job's writes. Any other result is ignored, unless it looks as if it was meant as writes.
 * @throws QuorateError `invalid-argument` for such a result, or if the list is too long
 */
export function writesOf(result: unknown, queue: string): Operation[] {
  const { writes, write } = isObject(result) ? result : {};
  if (Array.isArray(writes)) {
    must(
      writes.length <= maxWrites,
      `The writes of a job must be a list of at most ${maxWrites} operations.`,
    );
    return writes as Operation[];
  }
  const returned = (what: string) =>
    `A handler of the queue '${queue}' has returned ${what}. Nothing was written. To write keys, return { writes: [...] }. Otherwise, return nothing.`;
  must(
    ![result, writes, write].flat().some(looksLikeWrite),
    returned('data that looks like operations'),
  );
  must(!mayHoldOperations(writes), returned('a field writes that is not a list'));
  return [];
}

/**
 * A count, as in `{ reads: 3, writes: 5 }`, holds none. Text holds none unless it looks like JSON.
 */
function mayHoldOperations(writes: unknown): boolean {
  if (typeof writes === 'string') return /^\s*[[{]/.test(writes);
  return isObject(writes) || typeof writes === 'function';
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
