import {
  type BatchAnswer,
  type BatchFailure,
  type BatchResult,
  maxBatchBytes,
  type Removed,
  type Written,
} from '@quorate/contract';
import { errorBody, type HttpError } from '@quorate/http';
import type { StoredValue, TxnDone } from '@quorate/kv';
import { foundValue } from '../requests/json-values.js';
import { txnAnswer } from '../requests/kv-answers.js';

/** The result of an operation. A large value is still that of the store, so it takes no memory of its own. */
export type Outcome = StoredValue | Written | Removed | (Written & TxnDone) | BatchFailure;

/** A control character takes this many bytes of JSON. */
export const MAX_ESCAPED_BYTES = 6;

export const noRoom: BatchFailure = {
  status: 413,
  error: errorBody(
    'answer-too-large',
    'The response has no space for the values of this operation. Nothing was changed. Send it in another request.',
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

/**
 * Encodes the values that fit into `roomBytes`, and replaces the others by `noRoom`. With the default, at least one
 * fits, so a client that asks again makes progress.
 */
export function batchAnswer(outcomes: readonly Outcome[], roomBytes = maxBatchBytes): BatchAnswer {
  const fitsSurely = valueBytesOf(outcomes) * MAX_ESCAPED_BYTES <= roomBytes;
  let room = roomBytes;
  const encode = (outcome: Outcome): BatchResult => {
    if (!('value' in outcome || 'results' in outcome)) return outcome;
    if (readBytesOf(outcome) > room) return leftOut(outcome);
    const found = 'value' in outcome ? foundValue(outcome) : txnAnswer(outcome);
    if (!fitsSurely) {
      room -= Buffer.byteLength(JSON.stringify('value' in found ? found.value : found.results));
    }
    return room < 0 ? leftOut(outcome) : found;
  };
  // Transactions that have written come first, because the other values can be read again.
  const first = outcomes.map((outcome) => (isWritingTxn(outcome) ? encode(outcome) : null));
  return { results: outcomes.map((outcome, i) => first[i] ?? encode(outcome)) };
}

/**
 * Replaces the result of each read-only operation with the given error, because the client can safely retry a read.
 * The results of writes stay, since those writes have been applied, and so do earlier errors.
 */
export function withoutReads(outcomes: readonly Outcome[], { status, body }: HttpError): Outcome[] {
  const failure = { status, error: body };
  return outcomes.map((outcome) => (hasWritten(outcome) || 'error' in outcome ? outcome : failure));
}

export function hasWritten(outcome: Outcome): boolean {
  return 'results' in outcome ? isWritingTxn(outcome) : 'term' in outcome;
}

function isWritingTxn(outcome: Outcome): outcome is Written & TxnDone {
  return 'results' in outcome && outcome.results.some(({ type }) => type !== 'get');
}

/** A transaction without values is small, and stays. */
function leftOut(outcome: Outcome): BatchResult {
  if (!isWritingTxn(outcome)) return noRoom;
  if (!outcome.results.some(({ type }) => type === 'get')) return txnAnswer(outcome);
  const message = `The transaction ran at index ${outcome.index}, but the response has no space for its values. To get them, send it again with the same sequence number or idempotency key.`;
  return { status: noRoom.status, error: { ...noRoom.error, message, outcome: 'unknown' } };
}
