import { type BatchRequest, type BatchTxn, maxBatchBytes } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import type { Room } from '../budget/request-memory.js';
import { partsOf, readBytes } from '../budget/txn-memory.js';
import { MAX_ESCAPED_BYTES, noRoom } from './batch-answer.js';

type Operation = BatchRequest['operations'][number];

/**
 * The transactions of a batch that must not run now, because they write, and the answer has no room for what they
 * would read. A value that such a transaction removes exists only in its result, and the cluster keeps few results.
 *
 * The sizes are those before the batch. If another client enlarges a value meanwhile, `batchAnswer` may still leave a
 * result out.
 */
export function withoutRoom(
  operations: readonly Operation[],
  roomBytes: number,
  storedBytes: (key: string) => number,
): ReadonlySet<Operation> {
  const refused = new Set<Operation>();
  const transactions = operations.filter(readsAndWrites);
  if (transactions.length === 0) return refused;
  const written = writtenBytes(operations);
  const bytesOf = (key: string) => Math.max(storedBytes(key), written.get(key) ?? 0);
  let room = roomBytes;
  for (const txn of transactions) {
    // A client with a session sends the rest again anyway, so it gets only what fits however it is escaped. Then the
    // cluster can also keep all results of an answer that is lost.
    const bytes = readBytes(txn, bytesOf) * (txn.session === undefined ? 1 : MAX_ESCAPED_BYTES);
    if (bytes > room) refused.add(txn);
    else room -= bytes;
  }
  return refused;
}

function readsAndWrites(operation: Operation): operation is BatchTxn {
  if (operation.type !== 'txn') return false;
  const parts = partsOf(operation);
  return parts.some(({ type }) => type === 'get') && parts.some(({ type }) => type !== 'get');
}

/** The largest value that the batch itself gives to each key. Its length is close enough to its size. */
function writtenBytes(operations: readonly Operation[]): Map<string, number> {
  const bytes = new Map<string, number>();
  for (const operation of operations) {
    for (const part of operation.type === 'txn' ? partsOf(operation) : [operation]) {
      if (part.type !== 'set') continue;
      bytes.set(part.key, Math.max(bytes.get(part.key) ?? 0, part.value.length));
    }
  }
  return bytes;
}

const answerIsFull = new HttpError(noRoom.status, noRoom.error);

/** The memory for the reads of a batch. It keeps no more than an answer can hold. */
export function roomForReads(memory: Room | undefined): Room {
  let left = maxBatchBytes;
  return {
    take(bytes) {
      const refusal = bytes > left ? answerIsFull : (memory?.take(bytes) ?? null);
      if (refusal === null) left -= bytes;
      return refusal;
    },
  };
}
