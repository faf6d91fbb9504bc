import {
  type Fence,
  maxTxnBytes,
  type TxnAnswer,
  TxnRequest,
  type Written,
} from '@quorate/contract';
import { isBytes, isObject } from '../arguments/check-options.js';
import { must, QuorateError } from '../error.js';
import { awaitAdvice } from '../failures/advice.js';
import { Entry } from './entry.js';
import { lifetimeOf, sizeOf } from './key-call.js';
import { checkValue, encodeValue } from './values.js';
import type { Lifetime, WrittenLifetime } from '../options.js';

type Value =
  | { readonly value: string | Uint8Array }
  | { readonly value: string; readonly encoding: 'utf8' | 'base64' };

/**
 * A condition of a transaction.
 * - `index`: the log entry with this index must be the last write of the key. With null, the key must not exist.
 * - `atLeast`: the key's value must be a whole number that is greater than or equal to `atLeast`.
 * - A `Fence` is true while the grant with its token holds the lock.
 */
export type Condition =
  | ({ readonly key: string } & (
      | { readonly index: number | null }
      | { readonly exists: boolean }
      | { readonly atLeast: number }
      | Value
    ))
  | Fence;

export type Operation = { readonly key: string } & (
  | { readonly type: 'get' | 'remove' }
  | ({ readonly type: 'set' } & Value & WrittenLifetime)
  | ({ readonly type: 'touch' } & Lifetime)
  | ({ readonly type: 'increment'; readonly by?: number | undefined } & Lifetime)
);

/** Runs `then` if all conditions are true, otherwise `else`. */
export interface Transaction {
  readonly if?: readonly Condition[] | undefined;
  readonly then?: readonly Operation[] | undefined;
  readonly else?: readonly Operation[] | undefined;
}

export interface OperationResult {
  readonly type: Operation['type'];
  /** The entry that a `get` has read; null if there is no such key. */
  readonly found?: Entry | null;
  /** Whether the key of a `remove` or a `touch` existed. */
  readonly existed?: boolean;
  /** The new number after an `increment`. */
  readonly value?: number;
}

export interface TransactionResult extends Written {
  /** Whether all conditions were true. */
  readonly succeeded: boolean;
  /** One for each operation of the branch that ran. */
  readonly results: readonly OperationResult[];
}

const fieldsAdvice =
  ' The list if takes {key, index}, {key, exists}, {key, value}, {key, atLeast} and fences. A set or an increment takes ttlMs or lease.';

/**
 * A checked copy, so that all attempts send the same. Unknown fields are refused: one may be a misspelled `if`.
 * @throws QuorateError `invalid-argument`, `payload-too-large`
 */
export function encodeTransaction(transaction: unknown): TxnRequest {
  must(isObject(transaction), 'A transaction is an object with the lists if, then and else.');
  const lists = Object.entries(transaction).map(([name, list]) => [
    name,
    Array.isArray(list) ? list.map(encodePart) : list,
  ]);
  const { data, error } = TxnRequest.safeParse(Object.fromEntries(lists));
  if (error === undefined) return checkedSize(data);
  const problems = error.issues
    .slice(0, 3)
    .map(({ path, message }) => (path.length === 0 ? message : `${path.join('.')}: ${message}`));
  const hasUnknown = error.issues.some((issue) => 'keys' in issue);
  const fields = Object.values(transaction).flat().filter(isObject).flatMap(Object.values);
  const advice = fields.map(awaitAdvice).find(Boolean) ?? (hasUnknown ? fieldsAdvice : '');
  const message = `The transaction is invalid. ${problems.join('; ')}.${advice}`;
  throw new QuorateError('invalid-argument', message);
}

/** The node checks the exact size, but may close the connection on a request that is far too large. */
function checkedSize(request: TxnRequest): TxnRequest {
  if (sizeOf({ type: 'txn', ...request }).characters <= 2 * maxTxnBytes) return request;
  throw new QuorateError(
    'payload-too-large',
    `The transaction has more than ${maxTxnBytes} bytes of keys and values. Split it into smaller transactions.`,
  );
}

function encodePart(part: unknown): unknown {
  if (!isObject(part)) return part;
  if (part.index === null && Object.keys(part).length === 2) {
    return { key: part.key, exists: false };
  }
  const encoded = { ...part, ...lifetimeOf(part) };
  must(
    part.type !== 'touch' || (part.ttlMs ?? part.lease) !== undefined,
    'A touch needs ttlMs or lease. To make a key permanent, write it without them.',
  );
  if (!isBytes(part.value)) return encoded;
  checkValue(part.value);
  return { ...encoded, ...encodeValue(part.value) };
}

export function resultOf(request: TxnRequest, answer: TxnAnswer): TransactionResult {
  const branch = answer.succeeded ? request.then : request.else;
  const results = answer.results.map((result, i) =>
    result.type === 'get'
      ? { ...result, found: result.found && new Entry(branch?.[i]?.key ?? '', result.found) }
      : result,
  );
  return { ...answer, results };
}
