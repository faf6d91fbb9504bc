import { badRequest, errorBody, HttpError } from '@quorate/http';
import { preconditionOf, type RequestHeaders } from './entity-tags.js';
import type { RequestOptions, WriteOptions } from './kv-service.js';

const MAX_TRACE = 64;
const MAX_IDEMPOTENCY_KEY = 255;

/** Reads the headers `Idempotency-Key`, `Quorate-Trace`, `If-Match` and `If-None-Match`. */
export function writeOptions({ forward }: RequestOptions, headers: RequestHeaders): WriteOptions {
  const { 'idempotency-key': key, 'quorate-trace': trace } = headers;
  return {
    forward,
    // Node.js joins several headers with this name to one string.
    key: typeof key === 'string' ? checkedKey(key) : undefined,
    trace: typeof trace === 'string' ? checkedTrace(trace) : undefined,
    condition: preconditionOf(headers),
  };
}

function checkedKey(key: string): string {
  const bytes = Buffer.byteLength(key);
  if (bytes > 0 && bytes <= MAX_IDEMPOTENCY_KEY) return key;
  const message = `The header Idempotency-Key must have 1 to ${MAX_IDEMPOTENCY_KEY} bytes, but has ${bytes}.`;
  throw new HttpError(400, errorBody('invalid-argument', message));
}

function checkedTrace(trace: string): string {
  if (trace !== '' && trace.length <= MAX_TRACE) return trace;
  throw badRequest(`The header Quorate-Trace must have 1 to ${MAX_TRACE} characters.`);
}
