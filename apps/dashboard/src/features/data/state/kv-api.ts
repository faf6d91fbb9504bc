import type { Schema } from '@quorate/client';
import { type Consistency, PrefixRemoved, Written } from '@quorate/contract';
import { backend } from '../../../api/backend.js';
import { RequestFailure } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { type CompleteResponse, type ApiCall, request, requestJson } from '../../../api/request.js';
import {
  type Found,
  type KeyOperation,
  type PrefixOperation,
  type Replaced,
  requestOf,
  type WriteOperation,
} from '../logic/kv-request.js';

// Each request rejects with a `RequestFailure`.

/** In slow motion, an answer takes much longer than any timeout of a real node. */
const slowMotionTimeoutMs = 600_000;

/** The node to read from, and the consistency. */
export interface Source {
  readonly address: Address;
  readonly consistency: Consistency;
}

/** @param trace the name of the write in the traces of the nodes */
export async function writeKey(
  address: Address,
  operation: WriteOperation,
  replaced: Replaced,
  trace: string,
): Promise<Written> {
  const headers = { ...conditionOf(replaced), 'quorate-trace': trace };
  try {
    return await requestJson({ ...callOf(address, operation), headers }, Written);
  } catch (error) {
    if (operation.verb !== 'set' || operation.keepTtl !== true || !lacksKeepTtl(error)) throw error;
    // The key gets the time that the node reports now, so it expires a little later, and never earlier.
    const found = await readKey({ address, consistency: 'linearizable' }, operation.key);
    const again = { ...operation, keepTtl: false, ttlMs: found?.ttlMs, lease: found?.lease };
    return writeKey(address, again, replaced, trace);
  }
}

function conditionOf(replaced: Replaced): Record<string, string> {
  if (replaced === null) return { 'if-none-match': '*' };
  return { 'if-match': replaced === 'any' ? '*' : `"${replaced.index}"` };
}

/** Whether the node, or another member, may be too old for `keepTtl`. A request with another fault fails again. */
const lacksKeepTtl = (error: unknown): boolean =>
  error instanceof RequestFailure && ['older-member', 'bad-request'].includes(error.body.code);

/** null if there is no such key. */
export function readKey({ address, consistency }: Source, key: string): Promise<Found | null> {
  return request(callOf(address, { verb: 'get', key, consistency })).then(
    found,
    onCode('key-not-found', () => null),
  );
}

/** Deletes the keys with a prefix in several requests. After each, yields how many are deleted. */
export async function* removePrefix(node: Address, prefix: string): AsyncGenerator<number> {
  for (let removed = 0, more = true; more;) {
    const answer = await requestJson(
      callOf(node, { verb: 'remove-prefix', prefix }),
      PrefixRemoved,
    );
    more = answer.more;
    yield (removed += answer.removed);
  }
}

/** An empty parameter is left out. */
export function readJson<T>(
  { address, consistency }: Source,
  path: string,
  schema: Schema<T>,
  query: Readonly<Record<string, string>> = {},
): Promise<T> {
  const given = Object.entries({ ...query, consistency }).filter(([, value]) => value.length > 0);
  const url = `${address.url}${path}?${new URLSearchParams(given).toString()}`;
  return requestJson({ serverName: address.id, method: 'GET', url }, schema);
}

function callOf({ id, url }: Address, operation: KeyOperation | PrefixOperation): ApiCall {
  const timeout = backend().speed < 1 && { timeoutMs: slowMotionTimeoutMs };
  return { serverName: id, ...requestOf(url, operation), ...timeout };
}

function found({ headers, bytes }: CompleteResponse): Found {
  const number = (name: string) => Number(headers.get(name));
  return {
    value: bytes,
    index: number('quorate-index'),
    createdIndex: number('quorate-created-index'),
    version: number('quorate-version'),
    ...(headers.has('quorate-ttl-ms') && { ttlMs: number('quorate-ttl-ms') }),
    ...(headers.has('quorate-lease') && { lease: number('quorate-lease') }),
  };
}

/** Handles the failures with one code, and passes on all others. */
export function onCode<T>(code: string, instead: () => T) {
  return (error: unknown): T => {
    if (error instanceof RequestFailure && error.body.code === code) return instead();
    throw error;
  };
}
