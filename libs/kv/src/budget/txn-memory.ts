import { maxTxnReadBytes, type TxnOperation, type TxnRequest } from '@quorate/contract';

/** One condition or operation: parsed, checked, in the command, and its result. */
const PART_BYTES = 512;

/** What a transaction keeps alive beside its keys and values. */
export function txnBytes(txn: TxnRequest): number {
  return PART_BYTES * ((txn.if?.length ?? 0) + (txn.then?.length ?? 0) + (txn.else?.length ?? 0));
}

/** What the larger branch reads. A transaction that would read more than the limit fails by itself. */
export function readBytes(txn: TxnRequest, bytesOf: (key: string) => number): number {
  const sums = [txn.then ?? [], txn.else ?? []].map((branch) =>
    branch.reduce((sum, { type, key }) => sum + (type === 'get' ? bytesOf(key) : 0), 0),
  );
  return Math.min(Math.max(...sums), maxTxnReadBytes);
}

export function partsOf(txn: TxnRequest): TxnOperation[] {
  return [...(txn.then ?? []), ...(txn.else ?? [])];
}
