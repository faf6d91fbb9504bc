import type { Delivery } from './node-states.js';

/** The messages that were sent to one node. Immutable; equal inboxes are one object. */
export class Inbox {
  /** Bit i is set for the message with id i. */
  private readonly bits: number[] = [];
  /** By the added message, or by the term below which messages are dropped. */
  private readonly next = new Map<Delivery | number, Inbox>();

  constructor(
    private readonly inboxes: Inboxes,
    readonly id: number,
    readonly deliveries: readonly Delivery[],
  ) {
    for (const { id } of deliveries) {
      while (this.bits.length <= id >> 5) this.bits.push(0);
      this.bits[id >> 5] = (this.bits[id >> 5] ?? 0) | (1 << id);
    }
  }

  with(delivery: Delivery): Inbox {
    const { id } = delivery;
    if (((this.bits[id >> 5] ?? 0) & (1 << id)) !== 0) return this;
    return this.next.get(delivery) ?? this.derive(delivery, [...this.deliveries, delivery]);
  }

  fromTerm(term: number): Inbox {
    return (
      this.next.get(term) ??
      this.derive(
        term,
        this.deliveries.filter((one) => one.term >= term),
      )
    );
  }

  includes({ bits }: Inbox): boolean {
    for (let at = 0; at < bits.length; at++) {
      if (((bits[at] ?? 0) & ~(this.bits[at] ?? 0)) !== 0) return false;
    }
    return true;
  }

  private derive(change: Delivery | number, deliveries: readonly Delivery[]): Inbox {
    const inbox = this.inboxes.of(deliveries);
    this.next.set(change, inbox);
    return inbox;
  }
}

export class Inboxes {
  readonly all: Inbox[] = [];
  private readonly known = new Map<string, Inbox>();

  /** @param deliveries all to the same node */
  of(deliveries: readonly Delivery[]): Inbox {
    const sorted = deliveries.toSorted((a, b) => a.id - b.id);
    const key = `${sorted[0]?.to} ${sorted.map(({ id }) => id).join()}`;
    let inbox = this.known.get(key);
    if (inbox === undefined) {
      inbox = new Inbox(this, this.all.length, sorted);
      this.known.set(key, inbox);
      this.all.push(inbox);
    }
    return inbox;
  }
}
