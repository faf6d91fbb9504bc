import { type Client, type Operation, QuorateError } from '@quorate/client';
import {
  asQuorateError,
  Call,
  checkContent,
  maxValueBytes,
  type TimeLimit,
  timeLimit,
} from '@quorate/client/internals';
import type { TopicKeys } from './keys.js';

export const maxMessageBytes = maxValueBytes - '[]'.length;
const maxWaitingMessages = 100_000;
const maxWaitingLength = 16 * 1024 * 1024;
/** A character takes at most three bytes. */
const maxBatchLength = maxValueBytes / 3 - 1;
/** Far longer than a request can be under way. */
const cancelTtlMs = 24 * 60 * 60 * 1000;
/** A message waits a little longer than its transaction, whose error names the cause. */
const causeWaitMs = 100;

interface Terms {
  readonly keepMs: number;
  readonly signal: AbortSignal | undefined;
}

interface Waiting extends Terms {
  readonly json: string;
  readonly limit: TimeLimit;
  /** Has its own timer, because a batch takes messages of any age, and has the time limit of the last. */
  readonly call: Call<void>;
}

/** Stores the messages of one client for one topic in order: one transaction at a time, with all messages that have waited. */
class Publisher {
  readonly #id = crypto.getRandomValues(new BigUint64Array(1)).join('');
  readonly #waiting: Waiting[] = [];
  #waitingLength = 0;
  #batches = 0;
  #isSending = false;
  /** Whether an earlier batch may still be applied. */
  #isInDoubt = false;

  /** @param onDone called when a new publisher could take over without changing the order */
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly onDone: () => void,
  ) {}

  publish(json: string, { keepMs, signal }: Terms): Promise<void> {
    if (this.#waiting.length >= maxWaitingMessages || this.#waitingLength >= maxWaitingLength) {
      const message = `Too many messages wait for the cluster (${this.#waiting.length}). This one was not published. Await earlier calls of publish.`;
      throw new QuorateError('overloaded', message, { retryable: true });
    }
    const { timeoutMs } = this.db;
    const call = new Call<void>({ timeoutMs: timeoutMs + causeWaitMs, signal });
    this.#waiting.push({ json, keepMs, limit: timeLimit(timeoutMs), signal, call });
    this.#waitingLength += json.length;
    // Fake timers may replace `queueMicrotask`, but not promises.
    if (!this.#isSending) void Promise.resolve().then(() => this.#sendAll());
    this.#isSending = true;
    return call.result;
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const batch = this.#takeBatch().filter(({ call }) => call.isOpen);
      if (batch.length === 0) continue;
      for (const { call } of batch) call.sending('write');
      try {
        await this.#store(batch);
        this.#isInDoubt = false;
        for (const { call } of batch) call.resolve();
      } catch (thrown) {
        const error = asQuorateError(thrown, null);
        this.#isInDoubt ||= error.outcome === 'unknown';
        for (const { call } of batch) call.rejectAs(error);
      }
    }
    this.#isSending = false;
    if (!this.#isInDoubt) this.onDone();
  }

  #takeBatch(): Waiting[] {
    let length = 0;
    const end = this.#waiting.findIndex(({ json }) => (length += json.length + 1) > maxBatchLength);
    const batch = this.#waiting.splice(0, end === -1 ? Infinity : Math.max(end, 1));
    for (const { json } of batch) this.#waitingLength -= json.length;
    return batch;
  }

  async #store(batch: readonly Waiting[]): Promise<void> {
    const number = ++this.#batches;
    const key = `${this.keys.batches}${this.#id}-${number}-${batch.length}`;
    const value = `[${batch.map(({ json }) => json).join(',')}]`;
    const ttlMs = batch.reduce((longest, { keepMs }) => Math.max(longest, keepMs), 0);
    const writes: Operation[] = [
      { type: 'set', key, value, ttlMs },
      { type: 'increment', key: this.keys.count, by: batch.length },
    ];
    // An earlier batch that arrives after this one finds a higher number in this key, and then writes nothing.
    const latest = this.keys.publishers + this.#id;
    if (this.#isInDoubt) {
      writes.push({ type: 'set', key: latest, value: String(number), ttlMs: cancelTtlMs });
    }
    const signals = new Set(batch.map(({ signal }) => signal));
    const [signal] = signals.size === 1 ? signals : [];
    await this.db.txn(
      { if: [{ key: latest, atLeast: number }], else: writes },
      { ...batch.at(-1)?.limit(), signal },
    );
  }
}

const publishersByClient = new WeakMap<Client, Map<string, Publisher>>();

/** All objects of a client for one topic share a publisher, and so an order. */
export function publish(db: Client, keys: TopicKeys, json: string, terms: Terms): Promise<void> {
  checkContent('message', json, maxMessageBytes);
  const publishers = publishersByClient.get(db) ?? new Map<string, Publisher>();
  publishersByClient.set(db, publishers);
  const publisher =
    publishers.get(keys.count) ?? new Publisher(db, keys, () => publishers.delete(keys.count));
  publishers.set(keys.count, publisher);
  return publisher.publish(json, terms);
}
