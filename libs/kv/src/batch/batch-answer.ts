import {
  type BatchAnswer,
  type BatchFailure,
  maxBatchBytes,
  type Removed,
  type Written,
} from '@quorate/contract';
import { errorBody } from '@quorate/http';
import { foundValue, txnAnswer } from '../requests/kv-answers.js';
import type { TxnDone } from '../store/kv-result.js';
import type { StoredValue } from '../store/stored-keys.js';

/** The result of an operation. A large value is still that of the store, so it takes no memory of its own. */
export type Outcome = StoredValue | Written | Removed | (Written & TxnDone) | BatchFailure;

/** A control character takes this many bytes of JSON. */
const MAX_ESCAPED_BYTES = 6;

const noRoom: BatchFailure = {
  status: 413,
  error: errorBody(
    'answer-too-large',
    `The values of one answer may take ${maxBatchBytes} bytes. Read this key in another request.`,
    { retryable: true },
  ),
};

export function valueBytesOf(outcomes: readonly Outcome[]): number {
  return outcomes.reduce((sum, outcome) => sum + readBytesOf(outcome), 0);
}

function readBytesOf(outcome: Outcome): number {
  if ('value' in outcome) return outcome.value.length;
  return 'bytes' in outcome ? outcome.bytes : 0;
}

/** Replaces an outcome that has values by the failure. Other outcomes are small, and stay. */
export function leftOut(outcome: Outcome, failure: BatchFailure): Written | BatchFailure {
  if ('value' in outcome) return failure;
  if (!('results' in outcome)) return outcome;
  if (!outcome.results.some(({ type }) => type === 'get')) return txnAnswer(outcome);
  const message = `The transaction ran at index ${outcome.index}, but the answer has no room for its values. To get them, send it again with the same sequence number or idempotency key.`;
  return { status: failure.status, error: { ...failure.error, message, outcome: 'unknown' } };
}

/** Encodes the values up to the limit. The first one always fits, so a client that asks again makes progress. */
export function batchAnswer(outcomes: readonly Outcome[]): BatchAnswer {
  const fitsSurely = valueBytesOf(outcomes) * MAX_ESCAPED_BYTES <= maxBatchBytes;
  let room = maxBatchBytes;
  const results = outcomes.map((outcome) => {
    if (!('value' in outcome || 'results' in outcome)) return outcome;
    if (readBytesOf(outcome) > room) return leftOut(outcome, noRoom);
    const found = 'value' in outcome ? foundValue(outcome) : txnAnswer(outcome);
    if (!fitsSurely) {
      room -= Buffer.byteLength(JSON.stringify('value' in found ? found.value : found.results));
    }
    return room < 0 ? leftOut(outcome, noRoom) : found;
  });
  return { results };
}
