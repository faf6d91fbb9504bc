import type { Operation } from '@quorate/client';
import { isObject, maxTxnOperations, must, tagOf, warnOrReject } from '@quorate/client/internals';

// A handler may return and throw anything.

/** Finishing a job takes two of the operations of its transaction. */
const maxWrites = maxTxnOperations - 2;
const maxErrorLength = 1000;

/**
 * One rule decides: a list in the field `writes` is the job's writes, and any other result is ignored. A result that may have been
 * meant as writes gives a warning.
 * @throws QuorateError `invalid-argument` if the list is too long, and with `strict` in place of that warning
 */
export function writesOf(result: unknown, queue: string, strict: boolean): Operation[] {
  const { writes, write } = isObject(result) ? result : {};
  if (Array.isArray(writes)) {
    must(
      writes.length <= maxWrites,
      `The writes of a job must be a list of at most ${maxWrites} operations.`,
    );
    return writes as Operation[];
  }
  const warn = (what: string) =>
    warnOrReject(
      strict,
      `A handler of the queue '${queue}' has returned ${what}. To write keys, return { writes: [...] }.`,
      'The job has finished, and nothing was written.',
    );
  if ([result, writes, write].flat().some(looksLikeWrite)) warn('data that looks like operations');
  else if (writes !== undefined && writes !== null) warn('a field writes that is not a list');
  return [];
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
