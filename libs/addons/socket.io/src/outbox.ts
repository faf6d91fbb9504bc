import { QuorateError } from '@quorate/client';
import { asQuorateError, backoffMs, kindOf, pause, Waiters } from '@quorate/client/internals';
import type { AdapterTopic } from '@quorate/topic/internals';
import { encode } from './encoding/envelope.js';
import {
  allSockets,
  type Envelope,
  memoryOf,
  type Message,
  type LossNotice,
  lossNoticeOf,
  randomId,
} from './messages.js';
import { checkSize, fitsOneKey, partsOf, takeGroup } from './parts.js';
import type { Report } from './reporter.js';

/** When the waiting messages use this much memory, each further message is replaced by a small notice that it is lost. */
const maxBytes = 64 * 1024 * 1024;
/** When messages and notices use this much memory, all further messages are replaced by one notice for all sockets. */
const maxBytesWithNotices = 80 * 1024 * 1024;
/** A notice with a longer list of rooms addresses all sockets instead, because each part of a message is stored with the notice. */
const maxAudienceLength = 100_000;
/** How long the outbox waits to read its probe from the topic before it sends another probe. */
const probeMs = 3000;

interface WaitingMessage {
  readonly number: number;
  readonly text: string;
  readonly bytes: number;
  /** What is sent instead if this message cannot be stored. */
  readonly notice: LossNotice;
}

/** A message as the other servers will read it. It may be the notice that has replaced the original. */
export interface SentMessage {
  readonly envelope: Envelope;
  readonly text: string;
}

/** Stores the messages of a server in the topic, each once and in order. They wait during an outage, or while the store is full. */
export class Outbox {
  /** The number of the last message that `send` has accepted. */
  lastNumber = 0;
  readonly #waiting: WaitingMessage[] = [];
  readonly #waiters = new Waiters();
  #bytes = 0;
  #storedNumber = 0;
  /** The number of the last message whose loss would affect sockets at other servers. */
  #lastEventNumber = 0;
  /** The number of the last message that is not a probe. */
  #lastContentNumber = 0;
  /** The number of this server's last message that it has read back from the topic. */
  #readNumber = 0;
  #state: 'held' | 'idle' | 'storing' = 'held';
  /** Each probe has a random sender id. This is the id of the probe that has not been read from the topic yet. */
  #probeId: string | null = null;
  /** Whether the server has missed messages since the last group was sent. */
  #hasMissed = false;

  /** @param ended when this signal has aborted, a failed message is not sent again */
  constructor(
    private readonly id: string,
    private readonly topic: AdapterTopic,
    private readonly report: Report,
    private readonly ended: AbortSignal,
    private readonly hasDefaultParser: boolean,
  ) {}

  /** Whether no message waits, apart from a probe. */
  get isIdle(): boolean {
    return this.#storedNumber >= this.#lastContentNumber;
  }

  get hasWaitingEvents(): boolean {
    return this.#storedNumber < this.#lastEventNumber;
  }

  /** Starts storing messages. Call it when the subscription has begun, so that the server reads its own messages back. */
  open(): void {
    if (this.#state === 'held') void this.#storeAll();
  }

  /** @throws if the message cannot be encoded */
  send(message: Message): SentMessage {
    const sent = this.#enqueue(message);
    if (message.type !== 'probe') this.#lastContentNumber = this.lastNumber;
    return sent;
  }

  #enqueue(message: Message): SentMessage {
    const envelope = this.#envelope(this.lastNumber + 1, message);
    const text = encode(envelope, this.hasDefaultParser);
    const isWhole = fitsOneKey(text);
    const notice = noticeFor(message, text);
    if (this.#bytes >= maxBytes) {
      const problem = `${maxBytes} bytes of messages wait for the cluster, so further messages do not reach the other servers. Check the cluster, or emit less.`;
      this.report(new QuorateError('overloaded', problem));
      return this.#sendNotice(notice);
    }
    try {
      if (!isWhole) checkSize(text);
    } catch (error) {
      this.report(error);
      return this.#sendNotice(notice);
    }
    if (isWhole) this.#add(text, notice);
    for (const part of isWhole ? [] : partsOf(text)) {
      this.#add(encode({ ...this.#envelope(this.lastNumber + 1, notice), part }), notice);
    }
    return { envelope: { ...envelope, number: this.lastNumber }, text };
  }

  onRead({ from, number }: Envelope): void {
    if (from === this.id) this.#readNumber = number;
    if (from !== this.#probeId) return;
    this.#probeId = null;
    this.#waiters.check();
  }

  onMissed(): void {
    this.#hasMissed = true;
  }

  /** Waits until the messages up to this number are stored, or until the server has ended. */
  async untilStored(number: number): Promise<void> {
    await this.#waiters.until(() => this.#storedNumber >= number, Infinity, this.ended);
  }

  /** Waits until the messages so far are stored. Resolves with false if the cluster has stored none of them for `stallMs`. */
  async flush(stallMs: number): Promise<boolean> {
    const last = this.lastNumber;
    while (this.#storedNumber < last) {
      const before = this.#storedNumber;
      if (await this.#waiters.until(() => this.#storedNumber > before, stallMs, this.ended)) {
        continue;
      }
      this.#reportUnconfirmed();
      return false;
    }
    return true;
  }

  /** Unlike `flush`, it also waits for messages that are sent meanwhile. Resolves with whether all were stored in time. */
  async drain(timeoutMs: number): Promise<boolean> {
    const isDrained = await this.#waiters.until(() => this.isIdle, timeoutMs, this.ended);
    if (!isDrained) this.#reportUnconfirmed();
    return isDrained;
  }

  #reportUnconfirmed(): void {
    if (this.ended.aborted || this.isIdle) return;
    const problem = `The server has closed before the cluster confirmed its last ${this.lastNumber - this.#storedNumber} messages. They may not reach the other servers.`;
    this.report(new QuorateError('closed', problem, { outcome: 'unknown' }));
  }

  #envelope(number: number, message: Message): Envelope {
    return { from: this.id, number, time: Date.now(), message };
  }

  #sendNotice(given: LossNotice): SentMessage {
    const isFull = this.#bytes >= maxBytesWithNotices;
    if (isFull && this.#waiting.at(-1)?.notice.audience === 'all') {
      this.#bytes -= bytesOf(this.#waiting.splice(-1));
    }
    const notice: LossNotice = isFull ? { ...given, audience: 'all' } : given;
    const envelope = this.#envelope(this.lastNumber + 1, notice);
    const text = encode(envelope);
    this.#add(text, notice);
    return { envelope, text };
  }

  #add(text: string, notice: LossNotice): void {
    const { rooms, except } = typeof notice.audience === 'object' ? notice.audience : allSockets;
    const bytes = memoryOf(text, [...rooms, ...except]);
    this.#waiting.push({ number: ++this.lastNumber, text, bytes, notice });
    if (notice.audience !== 'none') this.#lastEventNumber = this.lastNumber;
    this.#bytes += bytes;
    if (this.#state === 'idle') void this.#storeAll();
  }

  async #storeAll(): Promise<void> {
    this.#state = 'storing';
    // This wait lets the messages of one turn of the event loop share a transaction.
    await Promise.resolve();
    while (this.#waiting.length > 0) {
      // A group is one transaction, so none of its messages overtakes one that fails.
      const group = takeGroup(this.#waiting);
      await this.#storeGroup(group);
      this.#bytes -= bytesOf(group);
      this.#storedNumber = group.at(-1)?.number ?? 0;
      this.#waiters.check();
    }
    this.#state = 'idle';
  }

  /** Repeats the messages until each is stored or replaced by a notice, or until the server has ended. */
  async #storeGroup(group: WaitingMessage[]): Promise<void> {
    for (let rest = [...group], failures = 0; rest.length > 0; failures++) {
      const error = await this.#publish(rest);
      if (error === null) return;
      const isTooLarge = kindOf(error) === 'too-large';
      const isInDoubt = error.outcome === 'unknown';
      if (!isTooLarge || rest.length === 1) this.report(error);
      await pause(backoffMs(failures, { firstMs: isTooLarge ? 1 : 100 }), { signal: this.ended });
      if (isInDoubt) await this.#readToEnd();
      if (this.ended.aborted) {
        this.#bytes -= bytesOf(this.#waiting.splice(0));
        return;
      }
      rest = rest.filter(({ number }) => number > this.#readNumber);
      // This server has missed messages, so it cannot know whether these were stored. Sending them again could deliver them twice.
      if (isInDoubt && this.#hasMissed) rest = this.#replaceByNotices(rest);
      else if (isTooLarge && rest.length === 1) rest = this.#replaceByNotices(rest);
      else if (isTooLarge) await this.#storeGroup(rest.splice(0, rest.length >> 1));
    }
  }

  /** Resolves with the error, or with null if the messages are stored. */
  #publish(messages: readonly WaitingMessage[]): Promise<QuorateError | null> {
    this.#hasMissed = false;
    return this.topic.publishGroup(messages.map(({ text }) => text)).then(
      () => null,
      (error: unknown) => asQuorateError(error, null),
    );
  }

  /** Returns the notices that take the place of these messages. */
  #replaceByNotices(messages: readonly WaitingMessage[]): WaitingMessage[] {
    return messages.map((one) => ({
      ...one,
      text: encode(this.#envelope(one.number, one.notice)),
    }));
  }

  /**
   * Settles an unknown outcome: publishes a probe, and waits until this server has read the probe from the topic.
   * The topic keeps a client's order, so an earlier message has been read by then, or will never be stored.
   */
  async #readToEnd(): Promise<void> {
    const from = (this.#probeId = randomId());
    const isDone = () => this.#probeId === null || this.ended.aborted;
    // Each attempt needs its own number. The numbers fall, because readers would see a lost attempt among rising numbers as a gap.
    for (let number = 0; !isDone(); number--) {
      const probe = { ...this.#envelope(number, { type: 'probe', nsp: '' }), from };
      await this.topic.publish(encode(probe)).catch(this.report);
      await this.#waiters.until(isDone, probeMs, this.ended);
    }
  }
}

function noticeFor(message: Message, text: string): LossNotice {
  const notice = lossNoticeOf(message);
  const isLong =
    text.length > maxAudienceLength && JSON.stringify(notice).length > maxAudienceLength;
  return isLong ? { ...notice, audience: allSockets } : notice;
}

function bytesOf(messages: readonly WaitingMessage[]): number {
  return messages.reduce((sum, { bytes }) => sum + bytes, 0);
}
