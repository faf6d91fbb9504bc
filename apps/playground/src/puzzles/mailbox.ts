import type { MessageInFlight } from '@quorate/dashboard/embedding';
import { tracedMessage } from '@quorate/services';
import type { SentMessage } from '../cluster/links.js';
import type { Move } from './board.js';

export interface HeldMessage extends SentMessage {
  readonly id: number;
  readonly label: string;
  /** Passes the message to its receiver. */
  readonly arrive: () => void;
}

/** The messages that wait for the visitor, oldest first. */
export class Mailbox {
  #held: HeldMessage[] = [];
  #lastId = 0;

  get messages(): readonly HeldMessage[] {
    return this.#held;
  }

  add(message: Omit<HeldMessage, 'id'>): void {
    this.#held = [...this.#held, { ...message, id: ++this.#lastId }];
  }

  remove(isGone: (held: HeldMessage) => boolean): void {
    this.#held = this.#held.filter((held) => !isGone(held));
  }

  /** Names a message by its link, because that is the same in a run with another rule. */
  moveOf(held: HeldMessage): Move {
    const position = this.#onLinkOf(held).indexOf(held);
    return `${held.from}>${held.to}${position === 0 ? '' : `#${position + 1}`}`;
  }

  /** Gives each message the times at which a ring draws it in a queue on its link, with the oldest in front. */
  inFlightAt(now: number): MessageInFlight[] {
    return this.#held.map((held) => {
      const { id, from, to, message } = held;
      const queue = this.#onLinkOf(held);
      // In the sender's half, so that the two directions of a link do not cover each other.
      const share = (0.6 * (queue.length - queue.indexOf(held))) / (queue.length + 1);
      const times = { sentAt: now - share * 1_000, arrivesAt: now + (1 - share) * 1_000 };
      return { id, from, to, message: tracedMessage(message), ...times, lostAt: null };
    });
  }

  #onLinkOf({ from, to }: SentMessage): HeldMessage[] {
    return this.#held.filter((held) => held.from === from && held.to === to);
  }
}
