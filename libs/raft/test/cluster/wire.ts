import type { NodeId } from '../../src/core/entry.js';
import type { Message, MessageType } from '../../src/core/message.js';

/** A message in flight. */
export interface Envelope {
  readonly from: NodeId;
  /** Incarnation of the sender. In a real node, the handshake of the connection proves it. */
  readonly incarnation: string;
  readonly to: NodeId;
  readonly message: Message;
}

/** Selects messages. An omitted field matches any value. */
export interface MessageFilter {
  readonly from?: NodeId;
  readonly to?: NodeId;
  readonly type?: MessageType;
}

/** The messages in flight, oldest first, and the connections between servers. */
export class Wire {
  private inFlight: readonly Envelope[] = [];
  private readonly isolated = new Set<NodeId>();
  private readonly cutLinks = new Set<string>();
  private lost: readonly MessageFilter[] = [];

  get isEmpty(): boolean {
    return this.inFlight.length === 0;
  }

  post(envelopes: readonly Envelope[]): void {
    this.inFlight = [...this.inFlight, ...envelopes].filter((one) => this.passes(one));
  }

  list(filter: MessageFilter): readonly Message[] {
    return this.inFlight.filter(matching(filter)).map(({ message }) => message);
  }

  take(filter: MessageFilter): readonly Envelope[] {
    const taken = this.inFlight.filter(matching(filter));
    this.inFlight = this.inFlight.filter((envelope) => !taken.includes(envelope));
    return taken;
  }

  isolate(ids: readonly NodeId[]): void {
    for (const id of ids) this.isolated.add(id);
    this.post([]);
  }

  cut(a: NodeId, b: NodeId): void {
    this.cutLinks.add(linkName(a, b));
    this.post([]);
  }

  lose(filter: MessageFilter): void {
    this.lost = [...this.lost, filter];
    this.post([]);
  }

  heal(): void {
    this.lost = [];
    this.isolated.clear();
    this.cutLinks.clear();
  }

  private passes(envelope: Envelope): boolean {
    const { from, to } = envelope;
    if (this.lost.some((filter) => matching(filter)(envelope))) return false;
    if (this.isolated.has(from) || this.isolated.has(to)) return false;
    return !this.cutLinks.has(linkName(from, to));
  }
}

function linkName(a: NodeId, b: NodeId): string {
  return [a, b].sort().join('-');
}

function matching({ from, to, type }: MessageFilter): (envelope: Envelope) => boolean {
  return (envelope) =>
    (from ?? envelope.from) === envelope.from &&
    (to ?? envelope.to) === envelope.to &&
    (type ?? envelope.message.type) === envelope.message.type;
}
