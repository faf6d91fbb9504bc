import { type Client, type Operation, QuorateError } from '@quorate/client';
import {
  asQuorateError,
  Call,
  closestTtl,
  hasCode,
  isRefusal,
  kindOf,
  maxValueBytes,
  type Terms,
} from '@quorate/client/internals';
import { type Encoded, listOf } from './batches.js';
import { costOf, partsPrefixOf, type TopicKeys } from './keys.js';
import { buffersFolder } from './legacy/buffers.js';
import { maxMessageBytes, type Part, partsOf } from './parts.js';
import type { Trimmer } from './trimmer.js';

const maxWaitingMessages = 100_000;
/** Large messages have their own limit, so that one of them does not get the small ones after it refused. */
const maxWaitingLength = { listed: 16 * 1024 * 1024, large: 2 * maxMessageBytes };
/** The most characters in a batch of several messages. A character takes at most three bytes. */
const maxBatchLength = maxValueBytes / 3 - 1;
/** A store that has no room for a batch of this length is full for all messages. */
const minSplitLength = 4096;
/** How long the key that cancels earlier batches stays. No request is under way for so long. */
const cancelTtlMs = 24 * 60 * 60 * 1000;
/** Subscribers read the parts after they have got the batch, so parts stay this long even with a shorter `keepMs`. */
const minPartTtlMs = 5000;
/** The parts of a message that is never published expire after the call's time limit, and at most after this time. */
const maxUploadMs = 10 * 60 * 1000;
/** A message times out this much later than its transaction, because the transaction's error names the cause. */
const causeWaitMs = 100;

export interface PublishTerms {
  readonly keepMs: number;
  readonly trimmer: Trimmer | undefined;
  /** Aborts the call. Messages with different signals do not share a batch. */
  readonly signal: AbortSignal | undefined;
  /** Whether all messages of a refused batch fail, so that no message overtakes an earlier one that is sent again. */
  readonly failsAsBatch: boolean;
}

interface Waiting extends Encoded, PublishTerms {
  /** Each message has its own time limit. Its batch has that of the newest message. */
  readonly call: Call<void>;
}

/** Stores one client's messages for one topic in order. It sends one transaction at a time, with the messages that have waited. */
class Publisher {
  readonly #id = crypto.getRandomValues(new BigUint64Array(1)).join('');
  readonly #waiting: Waiting[] = [];
  readonly #waitingLength = { listed: 0, large: 0 };
  #lastBatchNumber = 0;
  #isSending = false;
  /** Whether an earlier batch may still be applied. */
  #isInDoubt = false;

  /** @param onDone called when no message is under way, so that a new publisher could continue in the right order */
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly onDone: () => void,
  ) {}

  publish(message: Encoded, terms: PublishTerms): Promise<void> {
    const size = sizeOf(message);
    const { length } = this.#waiting;
    if (length >= maxWaitingMessages || this.#waitingLength[size] >= maxWaitingLength[size]) {
      const problem = `Too many messages wait for the cluster (${length}). This one was not published. Await earlier calls of publish.`;
      throw new QuorateError('overloaded', problem, { retryable: true });
    }
    const timeoutMs = this.db.timeoutMs + causeWaitMs;
    const call = new Call<void>({ timeoutMs, signal: terms.signal });
    this.#waiting.push({ ...message, ...terms, call });
    this.#waitingLength[size] += message.content.length;
    // Fake timers may replace `queueMicrotask`, but not promises.
    if (!this.#isSending) void Promise.resolve().then(() => this.#sendAll());
    this.#isSending = true;
    return call.result;
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.length > 0) await this.#send(this.#takeBatch());
    this.#isSending = false;
    if (!this.#isInDoubt) this.onDone();
  }

  #takeBatch(): Waiting[] {
    const [first] = this.#waiting;
    let length = 0;
    // A large message is longer than a batch, so it goes alone.
    const end = this.#waiting.findIndex(({ content, kind, signal }) => {
      length += content.length + 1;
      return length > maxBatchLength || kind !== first?.kind || signal !== first.signal;
    });
    const batch = this.#waiting.splice(0, end === -1 ? Infinity : Math.max(end, 1));
    for (const message of batch) this.#waitingLength[sizeOf(message)] -= message.content.length;
    return batch;
  }

  /** Settles the call of each message, and never rejects. */
  async #send(messages: readonly Waiting[]): Promise<void> {
    const trimmer = messages.findLast((one) => one.trimmer !== undefined)?.trimmer;
    const length = messages.reduce((sum, { content }) => sum + content.length, 0);
    const check = trimmer?.checkBefore(length);
    if (check) await check;
    const batch = messages.filter(({ call }) => call.isOpen);
    const newest = batch.at(-1);
    if (newest === undefined) return;
    try {
      const bytes = await this.#store(batch, newest);
      trimmer?.onStored(bytes, newest.signal);
      for (const { call } of batch) call.resolve();
    } catch (thrown) {
      const error = asQuorateError(thrown, null);
      const isFull = hasCode(error, 'quota-exceeded');
      if (isFull) trimmer?.onRefused(length, newest.signal);
      const mayFitInHalves = kindOf(error) === 'too-large' || (isFull && length > minSplitLength);
      if (mayFitInHalves && isRefusal(error) && batch.length > 1 && !newest.failsAsBatch) {
        for (const { call } of batch) call.notHandled();
        await this.#send(batch.slice(0, batch.length >> 1));
        await this.#send(batch.slice(batch.length >> 1));
      } else for (const { call } of batch) call.rejectAs(error);
    }
  }

  /** Resolves with what the batch counts towards the quota. */
  async #store(batch: readonly Waiting[], newest: Waiting): Promise<number> {
    const { kind, content, keepMs } = newest;
    const isListed = typeof content === 'string';
    const folder = isListed && kind === 'buffer' ? buffersFolder : '';
    const name = `${this.#id}-${++this.#lastBatchNumber}-${batch.length}`;
    const key = this.keys.batches + folder + name;
    if (isListed) {
      const value = listOf(
        kind,
        batch.map((one) => one.content as string),
      );
      const ttlMs = batch.reduce((longest, one) => Math.max(longest, one.keepMs), 0);
      await this.#commit(batch, newest, [{ type: 'set', key, value, ttlMs }]);
      return costOf(this.db.prefix + key, new Blob([value]).size);
    }

    const parts = partsOf(this.keys, key, content);
    const ttlMs = Math.max(keepMs, minPartTtlMs);
    try {
      await this.#upload(parts, newest);
      await this.#commit(batch, newest, [
        { type: 'set', key, value: JSON.stringify({ kind, parts: parts.length }), ttlMs: keepMs },
        ...parts.map((part) => ({ type: 'touch', key: part.key, ttlMs }) as const),
      ]);
    } catch (error) {
      // Parts that stay expire by themselves.
      if (isRefusal(error)) {
        await this.db
          .removePrefix(partsPrefixOf(this.keys, key), termsOf(newest))
          .catch(() => undefined);
      }
      throw error;
    }
    return content.length;
  }

  /** No subscriber sees parts without their batch. So after a failure here, the message is surely not published. */
  async #upload(parts: readonly Part[], message: Waiting): Promise<void> {
    const ttlMs = closestTtl(Math.min(this.db.timeoutMs, maxUploadMs) + minPartTtlMs);
    try {
      for (const { key, value } of parts) {
        await this.db.set(key, value, { ttlMs, ...termsOf(message) });
      }
    } catch (error) {
      if (!isRefusal(error)) message.call.reject(asQuorateError(error, null));
      throw error;
    }
  }

  async #commit(batch: readonly Waiting[], newest: Waiting, writes: Operation[]): Promise<void> {
    // A call that has timed out during its upload has reported that nothing was published.
    if (!newest.call.isOpen) return;
    const number = this.#lastBatchNumber;
    writes.push({ type: 'increment', key: this.keys.count, by: batch.length });
    // An earlier batch that arrives after this one finds a higher number in this key, and then writes nothing.
    const latest = this.keys.publishers + this.#id;
    if (this.#isInDoubt) {
      writes.push({ type: 'set', key: latest, value: String(number), ttlMs: cancelTtlMs });
    }
    for (const { call } of batch) call.sending('write');
    try {
      await this.db.txn({ if: [{ key: latest, atLeast: number }], else: writes }, termsOf(newest));
      this.#isInDoubt = false;
    } catch (error) {
      this.#isInDoubt ||= asQuorateError(error, null).outcome === 'unknown';
      throw error;
    }
  }
}

function sizeOf({ content }: Encoded): keyof typeof maxWaitingLength {
  return typeof content === 'string' ? 'listed' : 'large';
}

function termsOf({ call, signal }: Waiting): Terms {
  return { timeoutMs: Math.max(Math.round(call.leftMs - causeWaitMs), 1), signal };
}

const publishersByClient = new WeakMap<Client, Map<string, Publisher>>();

/** A client's objects for one topic share one publisher, so their messages keep the order of the calls. */
export function publish(
  db: Client,
  keys: TopicKeys,
  message: Encoded,
  terms: PublishTerms,
): Promise<void> {
  const publishers = publishersByClient.get(db) ?? new Map<string, Publisher>();
  publishersByClient.set(db, publishers);
  const publisher =
    publishers.get(keys.count) ?? new Publisher(db, keys, () => publishers.delete(keys.count));
  publishers.set(keys.count, publisher);
  return publisher.publish(message, terms);
}
