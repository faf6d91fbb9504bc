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
import { type EncodedMessage, listOf } from './batches.js';
import { costOf, partsPrefixOf, type TopicKeys } from './keys.js';
import { buffersFolder } from './buffers.js';
import { maxMessageBytes, type Part, partsOf } from './parts.js';
import type { Trimmer } from './trimmer.js';

const maxWaitingMessages = 100_000;
/** The most data that may wait. Large messages are counted apart, so a waiting large message does not cause the refusal of small messages. */
const maxWaitingLength = { small: 16 * 1024 * 1024, large: 2 * maxMessageBytes };
/** The most characters in a batch of several messages. A character takes at most three bytes. */
const maxBatchLength = maxValueBytes / 3 - 1;
/** If a full store refuses a batch of at most this length, splitting the batch is not worth the further requests. */
const minSplitLength = 4096;
/** The TTL of the key that cancels earlier batches. It is far longer than any request can be in flight. */
const cancelTtlMs = 24 * 60 * 60 * 1000;
/** Subscribers read the parts after they have got the batch, so parts stay this long even with a shorter `keepMs`. */
const minPartTtlMs = 5000;
/** Until their batch is written, parts have the call's time limit as their TTL, but at most this time. */
const maxUploadMs = 10 * 60 * 1000;
/** A message times out this much later than its transaction. The caller then gets the transaction's error, which names the cause. */
const timeoutMarginMs = 100;

export interface PublishOptions {
  readonly keepMs: number;
  readonly trimmer: Trimmer | undefined;
  /** Aborts the call. Messages with different signals do not share a batch. */
  readonly signal: AbortSignal | undefined;
}

interface WaitingMessage extends EncodedMessage, PublishOptions {
  /** Each message has its own time limit. A batch uses the time limit of its newest message. */
  readonly call: Call<void>;
}

/** Stores one client's messages for one topic in order. It sends one transaction at a time, with the messages that have waited. */
class Publisher {
  readonly #id = crypto.getRandomValues(new BigUint64Array(1)).join('');
  readonly #waiting: WaitingMessage[] = [];
  readonly #waitingLength = { small: 0, large: 0 };
  #lastBatchNumber = 0;
  #isSending = false;
  /** Whether an earlier batch has an unknown outcome, so that the cluster may still apply it. */
  #isInDoubt = false;

  /** @param onDone called when no message is waiting or has an unknown outcome. A new publisher can then replace this one. */
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly onDone: () => void,
  ) {}

  publish(message: EncodedMessage, options: PublishOptions): Promise<void> {
    const sizeClass = sizeClassOf(message);
    const { length } = this.#waiting;
    if (
      length >= maxWaitingMessages ||
      this.#waitingLength[sizeClass] >= maxWaitingLength[sizeClass]
    ) {
      const problem = `Too many messages wait for the cluster (${length}). This one was not published. Await earlier calls of publish.`;
      throw new QuorateError('overloaded', problem, { retryable: true });
    }
    const timeoutMs = this.db.timeoutMs + timeoutMarginMs;
    const call = new Call<void>({ timeoutMs, signal: options.signal });
    this.#waiting.push({ ...message, ...options, call });
    this.#waitingLength[sizeClass] += message.content.length;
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

  #takeBatch(): WaitingMessage[] {
    const [first] = this.#waiting;
    let length = 0;
    // A large message is longer than a batch, so it goes alone.
    const end = this.#waiting.findIndex(({ content, kind, signal }) => {
      length += content.length + 1;
      return length > maxBatchLength || kind !== first?.kind || signal !== first.signal;
    });
    const batch = this.#waiting.splice(0, end === -1 ? Infinity : Math.max(end, 1));
    for (const message of batch) {
      this.#waitingLength[sizeClassOf(message)] -= message.content.length;
    }
    return batch;
  }

  /** Settles the call of each message, and never rejects. */
  async #send(messages: readonly WaitingMessage[]): Promise<void> {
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
      if (isRefusal(error)) for (const { call } of batch) call.notHandled();
      if (isFull && isRefusal(error) && (await trimmer?.makeRoom(length, newest.signal))) {
        return this.#send(batch);
      }
      const mayFitInHalves = kindOf(error) === 'too-large' || (isFull && length > minSplitLength);
      if (mayFitInHalves && isRefusal(error) && batch.length > 1) {
        await this.#send(batch.slice(0, batch.length >> 1));
        await this.#send(batch.slice(batch.length >> 1));
      } else for (const { call } of batch) call.rejectAs(error);
    }
  }

  /** Resolves with about the number of bytes that the batch counts towards the quota. */
  async #store(batch: readonly WaitingMessage[], newest: WaitingMessage): Promise<number> {
    const { kind, content, keepMs } = newest;
    const isSmall = typeof content === 'string';
    const folder = isSmall && kind === 'buffer' ? buffersFolder : '';
    const name = `${this.#id}-${++this.#lastBatchNumber}-${countOf(batch)}`;
    const key = this.keys.batches + folder + name;
    if (isSmall) {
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
      // If this removal fails or is skipped, the parts expire by their TTL.
      if (isRefusal(error)) {
        await this.db
          .removePrefix(partsPrefixOf(this.keys, key), requestOptionsOf(newest))
          .catch(() => undefined);
      }
      throw error;
    }
    return content.length;
  }

  /** No subscriber sees parts without their batch. So after a failure here, the message is surely not published. */
  async #upload(parts: readonly Part[], message: WaitingMessage): Promise<void> {
    const ttlMs = closestTtl(Math.min(this.db.timeoutMs, maxUploadMs) + minPartTtlMs);
    try {
      for (const { key, value } of parts) {
        await this.db.set(key, value, { ttlMs, ...requestOptionsOf(message) });
      }
    } catch (error) {
      if (!isRefusal(error)) message.call.reject(asQuorateError(error, null));
      throw error;
    }
  }

  async #commit(
    batch: readonly WaitingMessage[],
    newest: WaitingMessage,
    writes: Operation[],
  ): Promise<void> {
    // If the call timed out during the upload of its parts, its caller was told that nothing was published. That must stay true.
    if (!newest.call.isOpen) return;
    const number = this.#lastBatchNumber;
    writes.push({ type: 'increment', key: this.keys.count, by: countOf(batch) });
    // If an earlier batch reaches the cluster after this batch, it finds a higher number in this key, and writes nothing.
    const latest = this.keys.publishers + this.#id;
    if (this.#isInDoubt) {
      writes.push({ type: 'set', key: latest, value: String(number), ttlMs: cancelTtlMs });
    }
    for (const { call } of batch) call.sending('write');
    try {
      await this.db.txn(
        { if: [{ key: latest, atLeast: number }], else: writes },
        requestOptionsOf(newest),
      );
      this.#isInDoubt = false;
    } catch (error) {
      this.#isInDoubt ||= asQuorateError(error, null).outcome === 'unknown';
      throw error;
    }
  }
}

function countOf(batch: readonly EncodedMessage[]): number {
  return batch.reduce((sum, { count = 1 }) => sum + count, 0);
}

function sizeClassOf({ content }: EncodedMessage): keyof typeof maxWaitingLength {
  return typeof content === 'string' ? 'small' : 'large';
}

function requestOptionsOf({ call, signal }: WaitingMessage): Terms {
  return { timeoutMs: Math.max(Math.round(call.leftMs - timeoutMarginMs), 1), signal };
}

const publishersByClient = new WeakMap<Client, Map<string, Publisher>>();

/** All `Topic` objects with the same client and name share one publisher, so their messages keep the order of the calls. */
export function publish(
  db: Client,
  keys: TopicKeys,
  message: EncodedMessage,
  options: PublishOptions,
): Promise<void> {
  const publishers = publishersByClient.getOrInsertComputed(db, () => new Map());
  const publisher = publishers.getOrInsertComputed(
    keys.count,
    () => new Publisher(db, keys, () => publishers.delete(keys.count)),
  );
  return publisher.publish(message, options);
}
