import { hasCode } from '@quorate/client/internals';
import type { Topic } from '@quorate/topic';
import { type Position, positionOf } from '@quorate/topic/internals';
import { decode, type Envelope } from './messages.js';
import { Joiner } from './parts.js';
import type { Report } from './reporter.js';
import { pauseBeforeRetry } from './waiting.js';

/** Each restart of a server adds a sender. */
const maxSenders = 10_000;

export interface Arrival {
  readonly envelope: Envelope;
  readonly text: string;
  readonly position: Pick<Position, 'index' | 'count'>;
  /** Whether it was stored before this server reached the cluster. */
  readonly isPast: boolean;
}

export interface Reader {
  /** All messages from now on will arrive. */
  onSubscribed(): void;
  needsPast(): boolean;
  onArrival(arrival: Arrival): void;
  /** @param from the sender whose messages are missing; null if that is not known */
  onMissed(from: string | null, isPast: boolean): void;
}

/** Reads the topic, joins parts, and finds gaps. */
export class Inbox {
  readonly #joiner = new Joiner();
  readonly #lastNumbers = new Map<string, number>();
  /** The end of the topic when the server reached the cluster. */
  #start: Position | undefined;
  #isPast = true;

  constructor(
    private readonly name: string,
    private readonly topic: Topic<string>,
    private readonly reader: Reader,
    private readonly report: Report,
  ) {}

  /** Resolves when the signal aborts or the client closes. */
  async run(signal: AbortSignal): Promise<void> {
    let after: string | undefined;
    while (!signal.aborted) {
      try {
        if (this.#start === undefined) {
          const end = await this.topic.cursor({ signal });
          this.#start = positionOf(this.name, end);
          if (!this.reader.needsPast()) after = end;
          this.reader.onSubscribed();
        }
        const start = after === undefined ? ({ from: 'oldest' } as const) : { after };
        for await (const event of this.topic.subscribe({ ...start, signal })) {
          after = event.cursor;
          this.#handle(event.type === 'message' ? event.data : null, positionOf(this.name, after));
        }
        return;
      } catch (error) {
        if (hasCode(error, 'closed')) return;
        this.report(error);
        await pauseBeforeRetry(signal);
      }
    }
  }

  /** A listener of the application may throw, which must not hold up the next message. */
  #handle(text: string | null, position: Position): void {
    const { clusterId, index, count } = this.#start ?? position;
    this.#isPast &&=
      position.clusterId === clusterId && position.index < index && position.count <= count;
    const isPast = this.#isPast;
    try {
      if (text !== null) return this.#receive({ envelope: decode(text), text, position, isPast });
      this.#lastNumbers.clear();
      this.reader.onMissed(null, isPast);
    } catch (error) {
      this.report(error);
    }
  }

  #receive(arrival: Arrival): void {
    const { from, number, skips, part } = arrival.envelope;
    const expected = (this.#lastNumbers.get(from) ?? number) + (skips ? 2 : 1);
    if (number > expected) this.reader.onMissed(from, arrival.isPast);
    if (this.#lastNumbers.size >= maxSenders) this.#lastNumbers.clear();
    // Probes and the messages of emitters are not counted.
    if (number > 0) this.#lastNumbers.set(from, number);
    if (part === undefined) return this.reader.onArrival(arrival);

    const whole = this.#joiner.add(from, part);
    let { message } = whole === null ? arrival.envelope : decode(whole);
    // Only the last part shows whether the message is lost.
    if (part.index < part.count - 1) message = { type: 'omitted', nsp: '', audience: 'none' };
    const envelope = { ...arrival.envelope, message };
    this.reader.onArrival({ ...arrival, envelope, text: whole ?? arrival.text });
  }
}
