import {
  maxBatchBytes,
  minSessionTtlMs,
  type BatchFailure,
  type BatchOperation,
  type BatchTouch,
  type BatchTxn,
  type SessionOpened,
} from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { conditionOf, isMet, type StoredValue, type Tags } from '@quorate/kv';
import { RaftError, type RaftNode } from '@quorate/raft';
import { reserve, type MemoryAllowance } from '../budget/budget.js';
import { checkRead } from '../requests/principal.js';
import { checkKey, checkLockName, valueOf, wellFormed } from '../requests/checks.js';
import { conditionFailed, keyNotFound } from '../requests/kv-answers.js';
import type { KvService, ReadOptions } from '../requests/kv-service.js';
import { raftHttpError } from '../requests/raft-http-error.js';
import { checkedKey, type RequestOptions, type WriteOptions } from '../requests/request-options.js';
import { partsOf, readBytes } from '../requests/txn-command.js';
import { MAX_ESCAPED_BYTES, noRoom, type Outcome } from './batch-answer.js';

/**
 * A client that ends without closing its session occupies a place until the session expires. Long sessions leave half
 * of the 10,000 places free.
 */
const MAX_LONG_SESSIONS = 5000;

/** What an operation keeps alive beside its key and value. A write waits for the cluster by itself. */
const GET_BYTES = 512;
const WRITE_BYTES = 2048;

type Get = Extract<BatchOperation, { type: 'get' }>;
type KeyWrite = Exclude<BatchOperation, Get> | BatchTouch;
type Write = KeyWrite | BatchTxn;
type Operation = Get | Write;

/** Many operations in one request. Each has the result that it would have had alone, but writes can share an index. */
export class BatchService {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'openSession' | 'session' | 'status'>,
    private readonly kv: KvService,
  ) {}

  /**
   * Resolves when all operations have ended, with their outcomes in the same order.
   * @param checkWriter throws an HttpError if the sender may not write
   * @throws HttpError 429 if the memory has no room for the operations. None has run then.
   */
  async run(
    operations: readonly Operation[],
    options: ReadOptions,
    checkWriter: () => void,
  ): Promise<Outcome[]> {
    const gets = operations.filter((operation) => operation.type === 'get');
    const writes = operations.filter((operation) => operation.type !== 'get');
    reserve(options.memory, GET_BYTES * gets.length + WRITE_BYTES * writes.length);
    const reads = allowanceForReads(options.memory);
    if (gets.length === 0) return this.#writeAll(writes, options, checkWriter, reads);
    if (writes.length === 0) return this.#readAll(gets, { ...options, memory: reads });
    const [written, read] = await Promise.all([
      this.#writeAll(writes, options, checkWriter, reads),
      this.#readAll(gets, { ...options, memory: reads }),
    ]);
    read.reverse();
    written.reverse();
    return operations
      .map(({ type }) => (type === 'get' ? read : written).pop())
      .filter((outcome) => outcome !== undefined);
  }

  async openSession(options: RequestOptions & { readonly ttlMs?: number }): Promise<SessionOpened> {
    const { node } = this;
    const { forward, ttlMs: wanted = minSessionTtlMs } = options;
    const owner = await this.kv.owners.ofNew(options);
    const ttlMs = node.status.sessions.count < MAX_LONG_SESSIONS ? wanted : minSessionTtlMs;
    const session = await node.openSession({ forward, ttlMs, owner });
    // Only the writes of its client may keep the session alive.
    session.stop();
    return { id: session.id, ttlMs };
  }

  /** Succeeds even if the session has ended. */
  async closeSession(id: number, options: RequestOptions): Promise<void> {
    await this.kv.owners.checkClose(id, options);
    return this.node.session({ id, nextSequence: 1 }).close({ forward: options.forward });
  }

  async #readAll(gets: readonly Get[], options: ReadOptions): Promise<Outcome[]> {
    try {
      const values = await this.kv.getMany(
        gets.map(({ key }) => key),
        options,
      );
      return gets.map((get, i) => outcomeOfGet(get, values[i], options));
    } catch (error) {
      const failure = failureOf(error);
      return gets.map(() => failure);
    }
  }

  #writeAll(
    writes: readonly Write[],
    { forward, caller, memory }: RequestOptions,
    checkWriter: () => void,
    reads: MemoryAllowance,
  ): Promise<Outcome[]> {
    const lowest = lowestSequences(writes);
    const refused = withoutRoom(writes, maxBatchBytes, (key) =>
      this.kv.localValueBytes(key, caller),
    );
    const lists = writes.length > 1 ? this.kv.writeLists({ forward, caller }) : undefined;
    return Promise.all(
      writes.map(async (write) => {
        try {
          const session = write.session && {
            id: write.session.id,
            sequence: write.session.sequence,
            acknowledgedBelow: lowest.get(write.session.id) ?? 1,
          };
          if (write.type !== 'txn') {
            checkWriter();
            return await this.#change(write, {
              forward,
              caller,
              key: keyOf(write),
              session,
              lists,
            });
          }
          if (refused.has(write)) return noRoom;
          const allowance = partsOf(write).every(({ type }) => type === 'get') ? reads : memory;
          const options = { forward, caller, key: keyOf(write), session, lists, memory: allowance };
          return await this.kv.transact(write, options, checkWriter);
        } catch (error) {
          return failureOf(error);
        }
      }),
    );
  }

  /** @throws HttpError */
  #change(
    write: KeyWrite,
    { forward, caller, key, session, lists }: WriteOptions,
  ): Promise<Outcome> {
    const name = wellFormed('key', write.key);
    const { fence } = write;
    if (fence !== undefined) checkLockName(fence.lock);
    const { ttlMs, lease } = write.type === 'remove' ? {} : write;
    const keepTtl = write.type === 'set' && write.keepTtl;
    const condition = conditionOf(tagsOf(write.ifMatch), tagsOf(write.ifNoneMatch));
    const options = {
      forward,
      caller,
      key,
      session,
      lists,
      ttlMs,
      lease,
      keepTtl,
      fence,
      condition,
    };
    if (write.type === 'set') return this.kv.set(name, valueOf(write), options);
    return this.kv[write.type](name, options);
  }
}

/** The lowest sequence number of each session. The client no longer waits for any write below it. */
function lowestSequences(writes: readonly Write[]): Map<number, number> {
  const lowest = new Map<number, number>();
  for (const { session } of writes) {
    if (session !== undefined && session.sequence < (lowest.get(session.id) ?? Infinity)) {
      lowest.set(session.id, session.sequence);
    }
  }
  return lowest;
}

function outcomeOfGet(
  get: Get,
  stored: StoredValue | HttpError | undefined,
  { caller }: RequestOptions,
): Outcome {
  if (stored instanceof HttpError) return failureOf(stored);
  try {
    checkKey(wellFormed('key', get.key));
    checkRead(caller, get.key);
  } catch (error) {
    return failureOf(error);
  }
  if (stored === undefined) return { status: 404, error: keyNotFound(get.key) };
  const { index } = stored;
  const [match, noneMatch] = [tagsOf(get.ifMatch), tagsOf(get.ifNoneMatch)];
  if (!isMet({ match }, index)) return failureOf(conditionFailed(get.key, index));
  if (isMet({ noneMatch }, index)) return stored;
  return {
    status: 304,
    error: errorBody('not-modified', 'The value is one that ifNoneMatch names.'),
  };
}

function keyOf({ idempotencyKey }: Write): string | undefined {
  return idempotencyKey === undefined ? undefined : checkedKey(idempotencyKey);
}

function tagsOf(tags: BatchOperation['ifMatch']): Tags | undefined {
  return typeof tags === 'number' ? [tags] : tags;
}

/** An unexpected error fails the whole request, with the outcome `unknown`. */
function failureOf(error: unknown): BatchFailure {
  const refusal = error instanceof RaftError ? raftHttpError(error) : error;
  if (refusal instanceof HttpError) return { status: refusal.status, error: refusal.body };
  throw new Error('an operation of a batch failed unexpectedly', { cause: error });
}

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
    // A client with a session sends the rest again anyway, so it gets only values that fit with all escapes. Then the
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
function allowanceForReads(memory: MemoryAllowance | undefined): MemoryAllowance {
  let left = maxBatchBytes;
  return {
    take(bytes) {
      const refusal = bytes > left ? answerIsFull : (memory?.take(bytes) ?? null);
      if (refusal === null) left -= bytes;
      return refusal;
    },
  };
}
