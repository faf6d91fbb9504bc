import type { Message } from '@quorate/raft';
import {
  calm,
  type Lane,
  LinkConditions,
  type Random,
  type Span,
  type Timeline,
} from '@quorate/raft-sim/parts';

export interface SentMessage {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
}

export type MessageFilter = (sent: SentMessage) => boolean;

/** A message on its way. Times are milliseconds since the start. */
export interface Flight extends SentMessage {
  /** The same in every replay of a run. */
  readonly id: number;
  readonly sentAt: number;
  /** When it arrives, or would have arrived. */
  readonly arrivesAt: number;
  /** null unless it is lost. */
  lostAt: number | null;
}

/** How long a lost message stays listed, so that a page can show the loss. */
const lostListedMs = 30;

/** The links between the nodes, on which each message can be seen and dropped. */
export class Links extends LinkConditions {
  /** If set, it gets each message in place of the link, and decides whether and when the message arrives. */
  holds: ((sent: SentMessage, arrive: () => void) => void) | null = null;
  readonly #flights = new Map<number, Flight>();
  #arriving: Flight | null = null;
  #lastId = 0;

  /** @param loses asked when a message would arrive */
  constructor(
    delayMs: Span,
    timeline: Timeline,
    random: Random,
    private readonly loses: MessageFilter,
  ) {
    super({ ...calm, delayMs }, timeline, random);
  }

  /** The messages that are in flight, or were lost a moment ago. */
  get messages(): readonly Flight[] {
    return [...this.#flights.values()];
  }

  /** Does nothing if the message has arrived. */
  drop(id: number): void {
    const flight = this.#flights.get(id);
    if (flight?.lostAt === null) this.#lose(flight);
  }

  /** Lists a message that its sender's transport has discarded, as lost on half of its way. */
  discardedBySender(sent: SentMessage): void {
    const [, delayMs] = this.conditions.delayMs;
    const { id } = this.#list(sent, this.timeline.now + delayMs);
    this.timeline.after(delayMs / 2, () => this.drop(id));
  }

  /** Lists the message that arrives right now as lost. */
  discardedByReceiver(): void {
    if (this.#arriving !== null) this.#lose(this.#arriving);
  }

  override carry(from: string, to: string, lane: Lane, arrive: () => void, message: Message): void {
    if (this.holds) return this.holds({ from, to, message }, arrive);
    const flight = this.#list({ from, to, message }, this.arrival(lane));
    this.timeline.at(flight.arrivesAt, () => this.#deliver(flight, arrive));
  }

  #deliver(flight: Flight, arrive: () => void): void {
    if (!this.passes(flight.from, flight.to) || this.loses(flight)) this.drop(flight.id);
    if (flight.lostAt !== null) return;
    this.#flights.delete(flight.id);
    this.#arriving = flight;
    arrive();
    this.#arriving = null;
  }

  #list(sent: SentMessage, arrivesAt: number): Flight {
    const flight = {
      ...sent,
      id: ++this.#lastId,
      sentAt: this.timeline.now,
      arrivesAt,
      lostAt: null,
    };
    this.#flights.set(flight.id, flight);
    return flight;
  }

  #lose(flight: Flight): void {
    flight.lostAt = this.timeline.now;
    this.#flights.set(flight.id, flight);
    this.timeline.after(lostListedMs, () => this.#flights.delete(flight.id));
  }
}
