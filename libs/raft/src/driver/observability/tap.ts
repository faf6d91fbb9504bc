import type { LogIndex, NodeId, Term } from '../../core/entry.js';
import { isResponse, type Message } from '../../core/message.js';
import type { LostMessage, Received } from '../../transport/transport.js';

/** The progress of a node: its last, durable, committed and applied index. */
export interface Marks {
  readonly last: LogIndex;
  /** The term of the last entry. Two logs with the same last index and term are identical (paper §5.3). */
  readonly lastTerm: Term;
  readonly durable: LogIndex;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
}

/**
 * Gets synchronous callbacks about a node's messages and progress. The node waits for each callback, so it has
 * to be quick. It may read the node's state, but must not call anything that changes it. A tap that throws is
 * removed, and the node reports the event `tap-failed`.
 */
export interface Tap {
  /**
   * Until this time, in milliseconds of the node's clock, the tap gets fewer callbacks: none of `changed`, and
   * only messages that have a trace id, are rare (votes, rejections, snapshots) or are sent as responses. A busy node has
   * thousands of others per second, which `RaftNode.traffic` still counts. Default: all callbacks.
   */
  readonly restsUntil?: number;
  /**
   * A message is about to be sent. The tap may return a trace id, a number below 2^47. It is sent with the
   * message, and the receiving tap gets it too if the peer's version supports trace ids.
   */
  sent(to: NodeId, message: Message): number | undefined;
  /** A message was received. Its cluster id is not checked yet. */
  received(received: Received): void;
  /** A sent or received message was lost or dropped. */
  lost(lost: LostMessage): void;
  /** The log or the node's progress may have changed. Read it from `RaftNode.marks`. */
  changed(): void;
}

/** Whether the message is of a rare kind that explains what happens: votes, rejections, snapshots. */
export function isSeldom(message: Message): boolean {
  switch (message.type) {
    case 'append-request':
    case 'heartbeat':
    case 'heartbeat-response':
    case 'propose-request':
    case 'propose-response':
    case 'read-request':
    case 'read-response':
      return false;
    case 'append-response':
      return message.match === null;
    default:
      return true;
  }
}

/** Calls the node's tap, if there is one. */
export class Tapping {
  private tap: Tap | null = null;

  constructor(
    private readonly now: () => number,
    private readonly failed: (error: unknown) => void,
  ) {}

  get isOpen(): boolean {
    return this.tap !== null;
  }

  /** @returns a function that removes the tap */
  open(tap: Tap): () => void {
    this.tap = tap;
    return () => {
      if (this.tap === tap) this.tap = null;
    };
  }

  sent(to: NodeId, message: Message): number | undefined {
    if (this.tap === null) return undefined;
    if (this.rests() && !isSeldom(message) && !isResponse(message)) return undefined;
    return this.tell((tap) => tap.sent(to, message));
  }

  received(received: Received): void {
    if (this.tap === null) return;
    const { message, traceId } = received;
    if (this.rests() && traceId === undefined && !isSeldom(message)) return;
    this.tell((tap) => tap.received(received));
  }

  lost(lost: LostMessage): void {
    this.tell((tap) => tap.lost(lost));
  }

  changed(): void {
    if (this.tap !== null && !this.rests()) this.tell((tap) => tap.changed());
  }

  /** Whether to skip frequent messages. */
  private rests(): boolean {
    const restsUntil = this.tap?.restsUntil ?? 0;
    return restsUntil > 0 && this.now() < restsUntil;
  }

  /** An error in the tap must not affect the node, so the tap is removed and the error reported. */
  private tell<T>(call: (tap: Tap) => T): T | undefined {
    const { tap } = this;
    if (tap === null) return undefined;
    try {
      return call(tap);
    } catch (error) {
      this.tap = null;
      this.failed(error);
      return undefined;
    }
  }
}
