import { maxTxnReadBytes, type TxnOperation, type TxnRequest } from '@quorate/contract';
import { bytesOf, type StoredBytes } from '@quorate/kv';
import { reserve, type Room } from './request-memory.js';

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
  room: Room | undefined,
  txn: TxnRequest,
  valueOf: (key: string) => StoredBytes,
): void {
  if (room === undefined) return;
  reserve(
    room,
    readBytes(txn, (key) => valueOf(key).length),
  );
  // A transaction that would read more than its limit fails by itself. One limit for each branch ends the search.
  let unread = 2 * maxTxnReadBytes;
  for (const { type, key } of partsOf(txn)) {
    if (type !== 'get' || unread <= 0) continue;
    const value = bytesOf(valueOf(key));
    unread -= value.length;
    reserve(room, addedByEscapes(value));
  }
}

/** In JSON, a control character takes up to six bytes. */
function addedByEscapes(value: Uint8Array): number {
  let added = 0;
  for (const byte of value) if (byte < 0x20) added += 5;
  return added;
}

export function partsOf(txn: TxnRequest): TxnOperation[] {
  return [...(txn.then ?? []), ...(txn.else ?? [])];
}
