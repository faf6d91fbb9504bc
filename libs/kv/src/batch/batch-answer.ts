import {
  type BatchAnswer,
  type BatchFailure,
  maxBatchBytes,
  type Removed,
  type Written,
} from '@quorate/contract';
import { errorBody } from '@quorate/http';
import { foundValue } from '../requests/kv-answers.js';
import type { StoredValue } from '../store/stored-keys.js';

/** The result of an operation. A value is still that of the store, so it takes no memory of its own. */
export type Outcome = StoredValue | Written | Removed | BatchFailure;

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
  return outcomes.reduce(
    (sum, outcome) => sum + ('value' in outcome ? outcome.value.length : 0),
    0,
  );
}

/** Encodes the values up to the limit. The first one always fits, so a client that asks again makes progress. */
export function batchAnswer(outcomes: readonly Outcome[]): BatchAnswer {
  const fitsSurely = valueBytesOf(outcomes) * MAX_ESCAPED_BYTES <= maxBatchBytes;
  let room = maxBatchBytes;
  const results = outcomes.map((outcome) => {
    if (!('value' in outcome)) return outcome;
    if (outcome.value.length > room) return noRoom;
    const found = foundValue(outcome);
    if (!fitsSurely) room -= Buffer.byteLength(JSON.stringify(found.value));
    return room < 0 ? noRoom : found;
  });
  return { results };
}
