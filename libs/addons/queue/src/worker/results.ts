import type { Condition, Operation } from '@quorate/client';
import { isObject, maxTxnOperations, must, tagOf } from '@quorate/client/internals';

// A handler may return and throw anything.

/** Finishing a job takes two of the operations of its transaction, and one of the conditions. */
const maxWrites = maxTxnOperations - 2;
const maxConditions = maxTxnOperations - 1;
const maxErrorLength = 1000;

/** What a handler asks to commit with the end of its job. */
interface Changes {
  readonly conditions: readonly Condition[];
  readonly writes: readonly Operation[];
}

/**
 * A result with a list in the field `writes` is obeyed in full or rejected. Any other result is
 * ignored, unless it looks as if it was meant as writes. The client checks the items of the lists.
 * @throws QuorateError `invalid-argument`
 */
export function changesOf(result: unknown, queue: string): Changes {
  const fields = isObject(result) ? result : {};
  const { if: conditions = [], writes, write } = fields;
  const returned = (what: string) =>
    `A handler of the queue '${queue}' has returned ${what}. Nothing was written. To write keys, return { writes: [...] }, with any conditions and fences in if: [...]. Otherwise, return nothing.`;
  if (!Array.isArray(writes)) {
    must(
      ![result, writes, write].flat().some(looksLikeWrite),
      returned('data that looks like operations'),
    );
    must(!mayHoldOperations(writes), returned('a field writes that is not a list'));
    must(
      ![fields.then, fields.else].flat(2).some(looksLikeOperation),
      returned('operations in then or else'),
    );
    return { conditions: [], writes: [] };
  }
  for (const name of ['then', 'else', 'fence']) {
    must(fields[name] === undefined, returned(`the field ${name} beside writes`));
  }
  must(Array.isArray(conditions), returned('a field if that is not a list'));
  must(
    conditions.length <= maxConditions,
    `The conditions of a job must be a list of at most ${maxConditions} items.`,
  );
  must(
    writes.length <= maxWrites,
    `The writes of a job must be a list of at most ${maxWrites} operations.`,
  );
  return { conditions: conditions as Condition[], writes: writes as Operation[] };
}

/**
 * A count, as in `{ reads: 3, writes: 5 }`, holds none. Text holds none unless it looks like JSON.
 */
function mayHoldOperations(writes: unknown): boolean {
  if (typeof writes === 'string') return /^\s*[[{]/.test(writes);
  return isObject(writes) || typeof writes === 'function';
}

function looksLikeOperation(part: unknown): part is Operation {
  const types: unknown[] = ['get', 'set', 'remove', 'touch', 'increment'];
  return isObject(part) && typeof part.key === 'string' && types.includes(part.type);
}

function looksLikeWrite(part: unknown): boolean {
  return looksLikeOperation(part) && part.type !== 'get';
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
