import {
  maxTxnBytes,
  maxTxnReadBytes,
  type TxnCondition,
  type TxnOperation,
  type TxnRequest,
} from '@quorate/contract';
import { bytesOf, type Check, type CommandOf, type Operation, type StoredBytes } from '@quorate/kv';
import { reserve, type MemoryAllowance } from '../budget/budget.js';
import {
  checkKey,
  checkLifetime,
  checkLockName,
  checkNewLifetime,
  checkValue,
  tooLarge,
  valueOf,
  wellFormed,
} from './checks.js';

/** Checks both branches, so that a mistake shows even if its branch rarely runs. @throws HttpError 400, 413 */
export function txnCommand(request: TxnRequest): CommandOf<'txn'> {
  const checks = (request.if ?? []).map(checkOf);
  const success = (request.then ?? []).map(operationOf);
  const failure = (request.else ?? []).map(operationOf);
  let bytes = 0;
  for (const part of [...checks, ...success, ...failure]) {
    if ('key' in part) checkKey(wellFormed('key', part.key));
    else checkLockName(part.lock);
    bytes += Buffer.byteLength('key' in part ? part.key : part.lock);
    if (!('value' in part)) continue;
    checkValue(part.value);
    bytes += part.value.length;
  }
  if (bytes <= maxTxnBytes) return { type: 'txn', checks, success, failure };
  throw tooLarge(
    `The keys and values of the transaction have ${bytes} bytes; the limit is ${maxTxnBytes}. Split it into smaller transactions.`,
  );
}

function checkOf(condition: TxnCondition): Check {
  if ('lock' in condition) return { type: 'fence', ...condition };
  if ('index' in condition) return { type: 'index', ...condition };
  if ('exists' in condition) return { type: 'exists', ...condition };
  if ('atLeast' in condition) return { type: 'at-least', ...condition };
  return { type: 'value', key: condition.key, value: valueOf(condition) };
}

function operationOf(operation: TxnOperation): Operation {
  if (operation.type === 'get' || operation.type === 'remove') return operation;
  if (operation.type === 'touch') {
    checkNewLifetime(operation);
    return operation;
  }
  checkLifetime(operation);
  const { key, ttlMs, lease } = operation;
  return operation.type === 'set'
    ? {
        type: 'set',
        key,
        value: valueOf(operation),
        ttlMs,
        lease,
        keepTtl: operation.keepTtl === true || undefined,
      }
    : { type: 'increment', key, by: operation.by ?? 1, ttlMs, lease };
}

/** One condition or operation: parsed, checked, in the command, and its result. */
const PART_BYTES = 512;

/** What a transaction keeps alive beside its keys and values. */
export function txnBytes(txn: TxnRequest): number {
  return PART_BYTES * ((txn.if?.length ?? 0) + (txn.then?.length ?? 0) + (txn.else?.length ?? 0));
}

/** What the larger branch reads. A transaction that would read more than the limit fails by itself. */
export function readBytes(txn: TxnRequest, sizeOf: (key: string) => number): number {
  const sums = [txn.then ?? [], txn.else ?? []].map((branch) =>
    branch.reduce((sum, { type, key }) => sum + (type === 'get' ? sizeOf(key) : 0), 0),
  );
  return Math.min(Math.max(...sums), maxTxnReadBytes);
}

/**
 * Reserves the answer of a transaction before it writes, by the present values. Afterwards it cannot be refused.
 * @throws HttpError if there is no room
 */
export function reserveAnswer(
  memory: MemoryAllowance | undefined,
  txn: TxnRequest,
  valueOf: (key: string) => StoredBytes,
): void {
  if (memory === undefined) return;
  reserve(
    memory,
    readBytes(txn, (key) => valueOf(key).length),
  );
  // A transaction that would read more than its limit fails by itself. One limit for each branch ends the search.
  let unread = 2 * maxTxnReadBytes;
  for (const { type, key } of partsOf(txn)) {
    if (type !== 'get' || unread <= 0) continue;
    const value = bytesOf(valueOf(key));
    unread -= value.length;
    reserve(memory, addedByEscapes(value));
  }
}

/** In JSON, a control character takes up to six bytes. */
function addedByEscapes(value: Uint8Array): number {
  let added = 0;
  // An iterator would make this loop many times slower.
  // oxlint-disable-next-line typescript/prefer-for-of
  for (let i = 0; i < value.length; i++) if ((value[i] ?? 0) < 0x20) added += 5;
  return added;
}

export function partsOf(txn: TxnRequest): TxnOperation[] {
  return [...(txn.then ?? []), ...(txn.else ?? [])];
}
