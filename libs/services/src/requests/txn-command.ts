import {
  maxTxnBytes,
  type TxnCondition,
  type TxnOperation,
  type TxnRequest,
} from '@quorate/contract';
import type { Check, CommandOf, Operation } from '@quorate/kv';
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
    `The keys and values of the transaction have ${bytes} bytes; the limit is ${maxTxnBytes}.`,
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
