import type { ConditionFailed, ErrorBody, KeyList, TxnAnswer } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { bytesOf, isUtf8, MAX_PAGE_BYTES, type Page, type TimedValue } from '@quorate/kv';
import { etagOf, isExpected, isKnown, type RequestHeaders } from './entity-tags.js';
import { foundValue } from './json-values.js';

/** An answer that is not JSON. */
export interface ValueAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Buffer | null;
}

/**
 * The bytes of a value, with its entry and version in headers. The content type is plain text or binary, so that a
 * browser shows the value but never runs it.
 * @throws HttpError 412 if the value is not one that `If-Match` names
 */
export function valueAnswer(
  key: string,
  { value, index, createdIndex, version, ttlMs, lease }: TimedValue,
  { method, headers }: { readonly method: string; readonly headers: RequestHeaders },
): ValueAnswer {
  if (!isExpected(headers, index)) throw conditionFailed(key, index);
  const etag = etagOf(index);
  if (method !== 'POST' && isKnown(headers, index)) {
    return { status: 304, headers: { 'cache-control': 'no-store', etag }, body: null };
  }
  const isText = typeof value === 'string' || isUtf8(value);
  return {
    status: 200,
    headers: {
      'content-type': isText ? 'text/plain; charset=utf-8' : 'application/octet-stream',
      'x-content-type-options': 'nosniff',
      'cache-control': 'no-store',
      etag,
      'quorate-index': String(index),
      'quorate-created-index': String(createdIndex),
      'quorate-version': String(version),
      ...(ttlMs !== undefined && { 'quorate-ttl-ms': String(ttlMs) }),
      ...(lease !== undefined && { 'quorate-lease': String(lease) }),
    },
    // Node.js sends the headers and a string together, with one write.
    body: typeof value === 'string' ? value : bytesOf(value),
  };
}

export function keyNotFound(key: string): ErrorBody {
  return errorBody('key-not-found', `The key '${key}' does not exist.`);
}

/** The answer 412, with the index that the client needs for its next attempt. */
export function conditionFailed(key: string, index: number | null): HttpError {
  const message =
    index === null
      ? `The condition failed: the key '${key}' does not exist. Nothing was changed.`
      : `The condition failed: the key '${key}' was last written by entry ${index}. Nothing was changed.`;
  const body: ErrorBody & ConditionFailed = { ...errorBody('condition-failed', message), index };
  return new HttpError(412, body, index === null ? {} : { headers: { etag: etagOf(index) } });
}

/**
 * Encodes a page as the JSON of a `KeyList`. Values can become several times longer in JSON. So the page ends
 * before it exceeds `maxBytes`, but always has at least one value.
 */
export function encodeKeyList({ items, more }: Page, maxBytes = MAX_PAGE_BYTES): Buffer {
  const encoded: string[] = [];
  let bytes = 0;
  for (const item of items) {
    const isFull = (more: number) => encoded.length > 0 && bytes + more > maxBytes;
    // JSON is at least as long as the value. This check avoids encoding a large value in vain.
    if (isFull(item.value.length)) break;
    const json = JSON.stringify({ key: item.key, ...foundValue(item) });
    const jsonBytes = Buffer.byteLength(json);
    if (isFull(jsonBytes)) break;
    encoded.push(json);
    bytes += jsonBytes;
  }
  const isCut = more || encoded.length < items.length;
  const next: KeyList['next'] = isCut ? (items[encoded.length - 1]?.key ?? null) : null;
  return Buffer.from(`{"items":[${encoded.join(',')}],"next":${JSON.stringify(next)}}`);
}

/** A page for a caller in this process, which needs no JSON text. */
export function keyList({ items, more }: Page): KeyList {
  return {
    items: items.map((item) => ({ key: item.key, ...foundValue(item) })),
    next: more ? (items.at(-1)?.key ?? null) : null,
  };
}

/** Leaves out what only the store needs of a transaction's result. */
export function txnAnswer({ index, term, succeeded, results }: TxnAnswer): TxnAnswer {
  return { index, term, succeeded, results };
}
