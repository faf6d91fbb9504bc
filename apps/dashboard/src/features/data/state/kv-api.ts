import {
  type HistoryResult,
  type HistoryOptions,
  QuorateError,
  type Schema,
} from '@quorate/client';
import {
  type Consistency,
  KeyTree,
  PrefixRemoved,
  TxnAnswer,
  type TxnRequest,
  Written,
} from '@quorate/contract';
import { backend } from '../../../api/backend.js';
import type { Address } from '../../../api/node-stream.js';
import { request, withClient } from '../../../api/request.js';
import { copyTxn } from '../logic/copy-txn.js';
import {
  type Found,
  type PrefixOperation,
  type Replaced,
  requestOf,
  type WriteOperation,
} from '../logic/kv-request.js';

// Each request rejects with a `QuorateError`.

/** In slow motion, an answer takes much longer than any timeout of a real node. */
const timeoutMs = () => (backend().speed < 1 ? 600_000 : undefined);

/** The node to read from, and the consistency. */
export interface Source {
  readonly address: Address;
  readonly consistency: Consistency;
}

/** @param replaced for a rename, the value of the key that it removes */
export async function writeKey(
  address: Address,
  operation: WriteOperation,
  replaced: Replaced,
  idempotencyKey: string,
): Promise<Written> {
  if (operation.verb === 'set' && operation.from !== undefined) {
    // No key has the index 0, so a rename without a known value fails its condition.
    const index = replaced === 'any' ? 0 : (replaced?.index ?? 0);
    const txn = copyTxn('Rename', operation.from, operation.key, { ...operation, index });
    const answer = await transact(address, txn, idempotencyKey);
    if (answer.succeeded) return answer;
    throw new QuorateError('condition-failed', 'One of the two keys has changed.');
  }
  const headers = { ...conditionOf(replaced), 'idempotency-key': idempotencyKey };
  return send(address, operation, Written, headers);
}

function conditionOf(replaced: Replaced): Record<string, string> {
  if (replaced === null) return { 'if-none-match': '*' };
  return { 'if-match': replaced === 'any' ? '*' : `"${replaced.index}"` };
}

/** null if there is no such key. */
export async function readKey(
  { address, consistency }: Source,
  key: string,
): Promise<Found | null> {
  const entry = await withClient(
    address,
    (client) => client.getEntry(key, { consistency }),
    timeoutMs(),
  );
  if (entry === null) return null;
  const { index, createdIndex, version, ttlMs, lease } = entry;
  return { value: entry.bytes(), index, createdIndex, version, ttlMs, lease };
}

/** A key's index, TTL and lease, without a download of its value; null if there is no such key. */
export async function readListed(source: Source, key: string) {
  const query = { prefix: key, delimiter: '/', limit: '1' };
  const [first] = (await readJson(source, '/kv', KeyTree, query)).items;
  return first?.kind === 'key' && first.key === key ? first : null;
}

/** A key, or the keys of a folder. */
export type KeySelection = string | { readonly prefix: string };

/** Changes from the node's history, newest first. A search can take many requests. */
export function readChanges(
  { address, consistency }: Source,
  selected: KeySelection,
  options: Pick<HistoryOptions, 'after' | 'limit' | 'signal'>,
): Promise<HistoryResult> {
  return withClient(address, (client) => client.history(selected, { ...options, consistency }));
}

export function transact(node: Address, json: TxnRequest, idempotencyKey: string) {
  const headers = { 'idempotency-key': idempotencyKey };
  return request(node, { method: 'POST', path: '/txn', headers, json }, TxnAnswer, timeoutMs());
}

/** Deletes the keys with a prefix in several requests. After each, yields how many are deleted. */
export async function* removePrefix(node: Address, prefix: string): AsyncGenerator<number> {
  for (let removed = 0, more = true; more;) {
    const answer = await send(node, { verb: 'remove-prefix', prefix }, PrefixRemoved);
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
  return request(address, { path, query: Object.fromEntries(given) }, schema);
}

/** Sends the request that "Copy as curl" shows. The client's own methods would not report the progress of a removal. */
function send<T>(
  node: Address,
  operation: WriteOperation | PrefixOperation,
  schema: Schema<T>,
  headers = {},
): Promise<T> {
  const { method, url: path, body } = requestOf('', operation);
  return request(node, { method, path, headers, body }, schema, timeoutMs());
}
