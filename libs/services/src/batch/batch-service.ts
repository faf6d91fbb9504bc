import {
  maxBatchBytes,
  minSessionTtlMs,
  type BatchFailure,
  type BatchOperation,
  type BatchTouch,
  type BatchTxn,
  type SessionOpened,
  type SessionQuery,
  type TxnRequest,
  type WriteQuery,
  type Written,
} from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { conditionOf, isMet, type StoredValue, type Tags, type TxnDone } from '@quorate/kv';
import { RaftError, type RaftNode } from '@quorate/raft';
import { ProposalChain } from '@quorate/raft/internals';
import { reserve, type MemoryAllowance } from '../budget/budget.js';
import { checkRead, type Principal, writers } from '../requests/principal.js';
import { checkKey, valueOf, wellFormed } from '../requests/checks.js';
import { conditionFailed, keyNotFound } from '../requests/kv-answers.js';
import type { KvService, ReadOptions } from '../requests/kv-service.js';
import { knownHttpError, raftHttpError } from '../requests/raft-http-error.js';
import { authorize, type RequestContext } from '../requests/request-context.js';
import { checkedKey, type WriteOptions, writeOptions } from '../requests/request-options.js';
import { partsOf, readBytes } from '../requests/txn-command.js';
import { auditRemovals } from './audit-removals.js';
import { MAX_ESCAPED_BYTES, noRoom, type Outcome } from './batch-answer.js';
import { WriteOrder } from './write-order.js';

/**
 * A client that ends without closing its session occupies a place until the session expires. Long sessions leave half
 * of the 10,000 places free.
 */
const MAX_LONG_SESSIONS = 5000;

/** What an operation keeps alive beside its key and value. A write waits for the cluster by itself. */
const GET_BYTES = 512;
const WRITE_BYTES = 2048;

/** What the audit log shows for an unexpected error, after which a transaction may have been applied. */
const unexpected = { status: 500, body: errorBody('internal', '', { outcome: 'unknown' }) };

type Get = Extract<BatchOperation, { type: 'get' }>;
type KeyWrite = Exclude<BatchOperation, Get> | BatchTouch;
type Write = KeyWrite | BatchTxn;
type Operation = Get | Write;

/**
 * Many operations in one request. Each has the result that it would have had alone, but writes can
 * share an index. The writes of a key take effect in their order.
 */
export class BatchService {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'openSession' | 'session' | 'status'>,
    private readonly kv: KvService,
  ) {}

  /**
   * Resolves when all operations have ended, with their outcomes in the same order.
   * @throws HttpError 429 if the memory has no room for the operations. None has run then.
   */
  async run(
    context: RequestContext,
    operations: readonly Operation[],
    options: ReadOptions,
  ): Promise<Outcome[]> {
    const { caller, headers, memory } = context;
    const gets = operations.filter((operation) => operation.type === 'get');
    const writes = operations.filter((operation) => operation.type !== 'get');
    reserve(memory, GET_BYTES * gets.length + WRITE_BYTES * writes.length);
    const forReads = { caller, headers, memory: allowanceForReads(memory) };
    if (writes.length === 0) return this.#readAll(forReads, gets, options);
    const [written, read] = await Promise.all([
      this.#writeAll(context, writes, options, forReads),
      gets.length === 0 ? [] : this.#readAll(forReads, gets, options),
    ]);
    auditRemovals(context, writes, written);
    if (gets.length === 0) return written;
    read.reverse();
    written.reverse();
    return operations
      .map(({ type }) => (type === 'get' ? read : written).pop())
      .filter((outcome) => outcome !== undefined);
  }

  /** Runs a transaction that is a request of its own. */
  async transact(
    context: RequestContext,
    txn: TxnRequest,
    query: WriteQuery,
  ): Promise<Written & TxnDone> {
    const operations = [{ type: 'txn', ...txn } as const];
    try {
      const done = await this.kv.transact(context, txn, writeOptions(context, query));
      auditRemovals(context, operations, [done]);
      return done;
    } catch (error) {
      const { status, body } = knownHttpError(error) ?? unexpected;
      auditRemovals(context, operations, [{ status, error: body }]);
      throw error;
    }
  }

  async openSession(context: RequestContext, query: SessionQuery): Promise<SessionOpened> {
    const { node } = this;
    const { forward, ttlMs: wanted } = query;
    const owner = await this.kv.owners.ofNew(context, query);
    const ttlMs = node.status.sessions.count < MAX_LONG_SESSIONS ? wanted : minSessionTtlMs;
    const session = await node.openSession({ forward, ttlMs, owner });
    // Only the writes of its client may keep the session alive.
    session.stop();
    return { id: session.id, ttlMs };
  }

  /** Succeeds even if the session has ended. */
  async closeSession(context: RequestContext, id: number, query: WriteQuery): Promise<void> {
    await this.kv.owners.checkClose(context, id, query);
    return this.node.session({ id, nextSequence: 1 }).close({ forward: query.forward });
  }

  async #readAll(
    context: RequestContext,
    gets: readonly Get[],
    options: ReadOptions,
  ): Promise<Outcome[]> {
    try {
      const keys = gets.map(({ key }) => key);
      const values = await this.kv.getMany(context, keys, options);
      return gets.map((get, i) => outcomeOfGet(get, values[i], context));
    } catch (error) {
      const failure = failureOf(error);
      return gets.map(() => failure);
    }
  }

  #writeAll(
    context: RequestContext,
    writes: readonly Write[],
    { forward }: WriteQuery,
    forReads: RequestContext,
  ): Promise<Outcome[]> {
    const lowest = lowestSequences(writes);
    const refused = withoutRoom(writes, maxBatchBytes, (key) =>
      this.kv.localValueBytes(key, context.caller),
    );
    const isLogged = (write: Write) => needsEntry(write, context.caller);
    const order = writes.length > 1 ? this.#orderOf(writes.filter(isLogged), forward) : undefined;
    const shared = order || writes.length === 1 ? undefined : this.kv.writeLists({ forward });
    const run = (write: Write): Promise<Outcome> => {
      const key = keyOf(write);
      if (write.type === 'txn' && !isLogged(write)) {
        return this.kv.transact(forReads, write, { forward, key });
      }
      const session = write.session && {
        id: write.session.id,
        sequence: write.session.sequence,
        acknowledgedBelow: lowest.get(write.session.id) ?? 1,
      };
      const lists = order?.placeOf(write) ?? shared;
      if (write.type === 'txn') {
        if (refused.has(write)) throw answerIsFull;
        return this.kv.transact(context, write, { forward, key, session, lists });
      }
      authorize(context, writers);
      const condition = conditionOf(tagsOf(write.ifMatch), tagsOf(write.ifNoneMatch));
      return this.#change(context, write, { forward, key, session, lists, condition });
    };
    return Promise.all(
      writes.map(async (write) => {
        try {
          return await run(write);
        } catch (error) {
          if (isLogged(write)) order?.failed(write, error);
          return failureOf(error);
        }
      }),
    );
  }

  /** undefined if no key comes twice, because these writes then need no order. */
  #orderOf(writes: readonly Write[], forward: boolean): WriteOrder<Write> | undefined {
    const seen = new Set<string>();
    const isRepeated = (write: Write) => {
      const keys = keysIn(write);
      if (keys.some((key) => seen.has(key))) return true;
      for (const key of keys) seen.add(key);
      return false;
    };
    if (!writes.some(isRepeated)) return undefined;
    const lists = this.kv.writeLists({ forward }, new ProposalChain());
    return lists && new WriteOrder(writes, keysIn, lists);
  }

  /** @throws HttpError */
  #change(context: RequestContext, write: KeyWrite, options: WriteOptions): Promise<Outcome> {
    const key = wellFormed('key', write.key);
    const { fence } = write;
    const { forward } = options;
    const { ttlMs, lease } = write.type === 'remove' ? {} : write;
    const keepTtl = write.type === 'set' && write.keepTtl;
    const query = { forward, ttlMs, lease, keepTtl, lock: fence?.lock, token: fence?.token };
    if (write.type === 'set') return this.kv.set(context, key, valueOf(write), query, options);
    return this.kv[write.type](context, key, query, options);
  }
}

/** A reader's transaction gets no entry for its session, because all writes of its batch fail. */
function needsEntry(write: Write, caller: Principal | undefined): boolean {
  if (write.type !== 'txn' || partsOf(write).some(({ type }) => type !== 'get')) return true;
  return write.session !== undefined && caller?.role !== 'reader';
}

function keysIn(write: Write): string[] {
  if (write.type !== 'txn') return [write.key];
  return [...(write.if ?? []), ...partsOf(write)].flatMap((part) =>
    'key' in part ? part.key : [],
  );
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
  { caller }: RequestContext,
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
 * The transactions of a batch that must not run now, because they get a log entry, and the answer has no room for what they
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
  const transactions = operations.filter(readsInLog);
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

function readsInLog(operation: Operation): operation is BatchTxn {
  if (operation.type !== 'txn') return false;
  return partsOf(operation).some(({ type }) => type === 'get') && needsEntry(operation, undefined);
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
