import type { ClusterMessage, Session } from 'socket.io-adapter';
import { pauseUntil } from '../coordination/keep-trying.js';
import { asQuorateError, hasCode, QuorateError } from '../error.js';
import type { TopicEvent } from '../topic/events.js';
import { maxMessageBytes } from '../topic/publisher.js';
import type { Topic } from '../topic/topic.js';
import type { History } from './history.js';
import { decode, encode, type Message } from './messages.js';

/** How long a returning socket or a closing server waits for the cluster. */
const patienceMs = 3000;
const retryMs = 1000;
/** Each restart of a server adds a sender. */
const maxSenders = 10_000;

/** The adapter of one namespace. */
export interface Receiver {
  onMessage(message: ClusterMessage, offset?: string): void;
  /** Messages from now on will arrive. */
  onSubscribed(): void;
  onMissed(): void;
}

/** Connects all namespaces of one server to the topic, with one subscription. */
export class Relay {
  readonly #id = Buffer.from(crypto.getRandomValues(new Uint8Array(8))).toString('base64url');
  readonly #receivers = new Map<string, Receiver>();
  /** The calls that wait until an own message comes back, by its number. */
  readonly #echoes = new Map<number, () => void>();
  /** The number of the last message of each sender. */
  readonly #lastNumbers = new Map<string, number>();
  readonly #closed = new AbortController();
  #sent = 0;
  #lastPublish: Promise<void> = Promise.resolve();
  #reportedCode: string | null = null;

  /** @param history null without connection state recovery */
  constructor(
    private readonly topic: Topic<string>,
    readonly history: History | null,
    private readonly onError: (error: unknown) => void,
  ) {
    void this.#run();
  }

  add(nsp: string, receiver: Receiver): void {
    this.#receivers.set(nsp, receiver);
  }

  /** The last removal ends the subscription. Resolves when the messages so far are stored, or the wait is too long. */
  async remove(nsp: string): Promise<void> {
    this.#receivers.delete(nsp);
    if (this.#receivers.size === 0) this.#closed.abort();
    await patiently(this.#lastPublish);
  }

  /** Never throws, because socket.io has no way to tell the caller of `emit`. */
  send(message: Message): void {
    this.#lastPublish = this.#publish(message).catch((error: unknown) => this.#report(error));
  }

  async restore(nsp: string, pid: string, offset: string): Promise<Session | null> {
    // When this message comes back, all that the socket's last server has sent is here too.
    this.send({ type: 'resume', nsp, pid });
    const number = this.#sent;
    await patiently(new Promise((resolve) => this.#echoes.set(number, resolve)));
    this.#echoes.delete(number);
    // In a turn of its own, no message arrives between the list of missed events and the socket's entry into its rooms.
    await new Promise((resolve) => setImmediate(resolve));
    return this.history?.restore(`${this.#id}:${number}`, nsp, pid, offset) ?? null;
  }

  async #publish(message: Message): Promise<void> {
    const envelope = { from: this.#id, number: this.#sent + 1, message };
    const text = encode(envelope);
    this.#sent++;
    this.history?.sent.add(text);
    if (fits(text)) return this.topic.publish(text);
    // A gap would close all connections, and the application might send the same event to each new one.
    await this.topic.publish(
      encode({ ...envelope, message: { type: 'omitted', nsp: message.nsp } }),
    );
    const problem = `A message has more than ${maxMessageBytes} bytes, and has not reached the other servers.`;
    throw new QuorateError('payload-too-large', problem);
  }

  async #run(): Promise<void> {
    const { signal } = this.#closed;
    let after: string | undefined;
    while (!signal.aborted) {
      try {
        if (after === undefined) {
          after = await this.topic.cursor({ signal });
          for (const receiver of this.#receivers.values()) receiver.onSubscribed();
        }
        for await (const event of this.topic.subscribe({ after, signal })) {
          after = event.cursor;
          this.#handle(event);
        }
        return;
      } catch (error) {
        if (!hasCode(error, 'aborted')) this.#report(error);
        await pauseUntil(performance.now() + retryMs, signal);
      }
    }
  }

  /** A listener of the application may throw, which must not hold up the next message. */
  #handle(event: TopicEvent<string>): void {
    try {
      if (event.type === 'message') this.#receive(event.data);
      else {
        this.#lastNumbers.clear();
        this.#missed();
      }
    } catch (error) {
      this.onError(error);
    }
  }

  #receive(text: string): void {
    const { from, number, message } = decode(text);
    // A sender that could not store a message leaves a gap in its numbers. Its own sockets have got that event.
    const hasGap = number > (this.#lastNumbers.get(from) ?? number) + 1;
    if (hasGap || message.type === 'omitted') this.history?.read.dropWhile(() => true);
    if (hasGap && from !== this.#id) this.#missed();
    if (this.#lastNumbers.size >= maxSenders) this.#lastNumbers.clear();
    this.#lastNumbers.set(from, number);
    this.history?.read.add(text);
    if (from === this.#id) {
      // The topic keeps the order of a sender, so earlier messages that have not come back have failed.
      this.history?.sent.dropWhile((sent) => sent.number <= number);
      this.#echoes.get(number)?.();
      this.#reportedCode = null;
    } else if (typeof message.type === 'number') {
      this.#receivers.get(message.nsp)?.onMessage(message as ClusterMessage, this.history?.offset);
    }
  }

  #missed(): void {
    this.history?.read.dropWhile(() => true);
    for (const receiver of this.#receivers.values()) receiver.onMissed();
    this.onError(new Error('This server has missed messages, so its clients must connect again.'));
  }

  /** An outage fails many messages, and is reported once. */
  #report(error: unknown): void {
    const { code } = asQuorateError(error, null);
    if (code !== this.#reportedCode) this.onError(error);
    this.#reportedCode = code;
  }
}

/** The topic stores the text as JSON, in which a character takes at most six bytes. */
function fits(text: string): boolean {
  return (
    6 * text.length < maxMessageBytes || Buffer.byteLength(JSON.stringify(text)) <= maxMessageBytes
  );
}

function patiently(work: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, patienceMs);
    void work.then(resolve).then(() => clearTimeout(timer));
  });
}
