import { QuorateError } from '@quorate/client';
import { asQuorateError } from '@quorate/client/internals';
import type { Topic } from '@quorate/topic';
import {
  allSockets,
  encode,
  type Envelope,
  memoryOf,
  type Message,
  type Omitted,
  omitted,
  randomId,
} from './messages.js';
import { fits, maxWholeBytes, partsOf } from './parts.js';
import type { Report } from './reporter.js';
import { pauseBeforeRetry, Waiters } from './waiting.js';

/** Beyond this memory, a notice of the loss takes the place of each message. */
const maxBytes = 64 * 1024 * 1024;
/** Beyond this memory, one notice for all sockets takes the place of all further messages. */
const maxBytesWithNotices = 80 * 1024 * 1024;
/** The topic stores this much in one transaction, so no message of a group overtakes one that fails. */
const maxGroupLength = 160 * 1024;
/** A notice must leave room for a part. */
const maxAudienceLength = 100_000;
const patienceMs = 3000;

interface Waiting {
  readonly number: number;
  readonly text: string;
  readonly bytes: number;
  readonly notice: Omitted;
}

/** What the other servers will read. */
export interface Sent {
  readonly envelope: Envelope;
  readonly text: string;
}

/** Stores the messages of a server in the topic, each once and in order. They wait while the cluster is away or full. */
export class Outbox {
  readonly #waiting: Waiting[] = [];
  readonly #waiters = new Waiters();
  #bytes = 0;
  #lastNumber = 0;
  #storedNumber = 0;
  /** The number of the last message that sockets need. */
  #neededNumber = 0;
  #readNumber = 0;
  #state: 'held' | 'idle' | 'storing' = 'held';
  /** The sender's id of the probe that has yet to come back. */
  #probe: string | null = null;
  /** Whether the server has missed messages since the last group was sent. */
  #hasMissed = false;

  /** @param ended after it, a failed message is not sent again */
  constructor(
    private readonly id: string,
    private readonly topic: Topic<string>,
    private readonly report: Report,
    private readonly ended: AbortSignal,
  ) {
    ended.addEventListener('abort', () => this.#waiters.check());
  }

  get hasWaitingEvents(): boolean {
    return this.#storedNumber < this.#neededNumber;
  }

  /** Call this when the server is sure to read all that is stored from now on. */
  open(): void {
    if (this.#state === 'held') void this.#storeAll();
  }

  /** @throws TypeError if the message has no JSON */
  send(message: Message): Sent {
    const envelope = this.#envelope(this.#lastNumber + 1, message);
    const text = encode(envelope);
    const isWhole = fits(text);
    const notice = noticeFor(message, text);
    if (this.#bytes >= maxBytes) {
      const problem = `${maxBytes} bytes of messages wait for the cluster, so further messages do not reach the other servers. Check the cluster, or emit less.`;
      this.report(new QuorateError('overloaded', problem));
      return this.#sendNotice(notice);
    }
    if (!isWhole && Buffer.byteLength(text) > maxWholeBytes) {
      const problem = `A message has more than ${maxWholeBytes} bytes, and has not reached the other servers. Send less at once.`;
      this.report(new QuorateError('payload-too-large', problem));
      return this.#sendNotice(notice);
    }
    if (isWhole) this.#add(text, notice);
    for (const part of isWhole ? [] : partsOf(text)) {
      this.#add(encode({ ...this.#envelope(this.#lastNumber + 1, notice), part }), notice);
    }
    return { envelope: { ...envelope, number: this.#lastNumber }, text };
  }

  onRead({ from, number }: Envelope): void {
    if (from === this.id) this.#readNumber = number;
    if (from !== this.#probe) return;
    this.#probe = null;
    this.#waiters.check();
  }

  onMissed(): void {
    this.#hasMissed = true;
  }

  /** Waits until the messages so far are stored, but only while the cluster makes progress. */
  async flush(): Promise<void> {
    const last = this.#lastNumber;
    while (this.#storedNumber < last && !this.ended.aborted) {
      const before = this.#storedNumber;
      const hasChanged = () => this.#storedNumber > before || this.ended.aborted;
      if (await this.#waiters.until(hasChanged, patienceMs)) continue;
      const problem = `The server has closed before the cluster confirmed its last ${last - before} messages. They may not reach the other servers.`;
      this.report(new QuorateError('closed', problem, { outcome: 'unknown' }));
      return;
    }
  }

  #envelope(number: number, message: Message): Envelope {
    return { from: this.id, number, time: Date.now(), message };
  }

  #sendNotice(given: Omitted): Sent {
    const isFull = this.#bytes >= maxBytesWithNotices;
    if (isFull && this.#waiting.at(-1)?.notice.audience === 'all') {
      this.#bytes -= bytesOf(this.#waiting.splice(-1));
    }
    const notice: Omitted = isFull ? { ...given, audience: 'all' } : given;
    const envelope: Envelope = { ...this.#envelope(++this.#lastNumber + 1, notice), skips: true };
    const text = encode(envelope);
    this.#add(text, notice);
    return { envelope, text };
  }

  #add(text: string, notice: Omitted): void {
    const { rooms, except } = typeof notice.audience === 'object' ? notice.audience : allSockets;
    const bytes = memoryOf(text, [...rooms, ...except]);
    this.#waiting.push({ number: ++this.#lastNumber, text, bytes, notice });
    if (notice.audience !== 'none') this.#neededNumber = this.#lastNumber;
    this.#bytes += bytes;
    if (this.#state === 'idle') void this.#storeAll();
  }

  async #storeAll(): Promise<void> {
    this.#state = 'storing';
    // The messages of this turn go together.
    await Promise.resolve();
    while (this.#waiting.length > 0) {
      let length = 0;
      const end = this.#waiting.findIndex(({ text }) => (length += text.length) > maxGroupLength);
      const group = this.#waiting.splice(0, end === -1 ? Infinity : Math.max(end, 1));
      for (let rest = group; rest.length > 0;) rest = await this.#store(rest);
      this.#bytes -= bytesOf(group);
      this.#storedNumber = group.at(-1)?.number ?? 0;
      this.#waiters.check();
    }
    this.#state = 'idle';
  }

  /** Returns what must be sent again. */
  async #store(group: Waiting[]): Promise<Waiting[]> {
    this.#hasMissed = false;
    const results = await Promise.allSettled(group.map(({ text }) => this.topic.publish(text)));
    const errors = results.flatMap((one) =>
      one.status === 'rejected' ? [asQuorateError(one.reason, null)] : [],
    );
    if (errors.length === 0) return [];
    if (errors[0]?.code !== 'aborted') this.report(errors[0]);
    await pauseBeforeRetry(this.ended);
    const isInDoubt =
      errors.length < group.length || errors.some(({ outcome }) => outcome === 'unknown');
    if (isInDoubt) await this.#readToEnd();
    if (this.ended.aborted) {
      this.#bytes -= bytesOf(this.#waiting.splice(0));
      return [];
    }
    const rest = group.filter(({ number }) => number > this.#readNumber);
    // A message that has expired unread could arrive twice. One that a proxy finds too large would hold up all others.
    const isLost = (isInDoubt && this.#hasMissed) || errors[0]?.status === 413;
    if (!isLost) return rest;
    // For the gap that older servers need.
    this.#sendNotice({ type: 'omitted', nsp: '', audience: 'none' });
    return rest.map((one) => ({ ...one, text: encode(this.#envelope(one.number, one.notice)) }));
  }

  /** A message with an unknown outcome never arrives after a later one. So it has come back before the probe, or never will. */
  async #readToEnd(): Promise<void> {
    const from = (this.#probe = randomId());
    const isDone = () => this.#probe === null || this.ended.aborted;
    // Falling numbers give each attempt an id of its own, and a failed attempt leaves no gap.
    for (let number = 0; !isDone(); number--) {
      const probe = { ...this.#envelope(number, { type: 'probe', nsp: '' }), from };
      await this.topic.publish(encode(probe)).catch(this.report);
      await this.#waiters.until(isDone, patienceMs);
    }
  }
}

function noticeFor(message: Message, text: string): Omitted {
  const notice = omitted(message);
  const isLong =
    text.length > maxAudienceLength && JSON.stringify(notice).length > maxAudienceLength;
  return isLong ? { ...notice, audience: allSockets } : notice;
}

function bytesOf(messages: readonly Waiting[]): number {
  return messages.reduce((sum, { bytes }) => sum + bytes, 0);
}
