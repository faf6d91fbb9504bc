import type { Message } from '../core/message.js';
import { realTime } from '../platform.js';
import { transportClosed, unreachable } from './failures.js';
import type { TracedMessage } from './frame.js';
import type { Hello, Verdict } from './handshake.js';
import type { HelloTarget, LocalIdentity } from './hello-parts.js';
import type { Received } from './transport.js';

/** Milliseconds until a failed connection is tried again. */
const RETRY_MS = 20;
/** The most messages in flight in the whole network. Further messages are lost. */
const MAX_IN_FLIGHT = 65_536;

/** The hello of a node that wants a connection. */
export type DialHello = Hello & { readonly to: HelloTarget };

/** A memory transport, as its wire sees it. */
export interface Endpoint {
  readonly address: string;
  readonly isClosed: boolean;
  /** @throws RaftError if the transport does not listen yet */
  readonly identity: LocalIdentity;
  /** Accepts or rejects a dialer. */
  judge(hello: DialHello): Verdict;
  answerProbe(from: LocalIdentity): LocalIdentity;
  /** A message has arrived at an end of this transport. */
  receive(end: End, traced: TracedMessage): void;
  /** Closes an end of this transport, unless it is closed already. */
  closeEnd(end: End, reason: string): void;
}

/** One end of a connection. It stays open until the wire reports that the opposite end has closed. */
export interface End<T extends Endpoint = Endpoint> {
  readonly owner: T;
  readonly opposite: End<T>;
  /** The node at the opposite end. */
  readonly sender: Omit<Received, keyof TracedMessage>;
  isOpen: boolean;
}

/**
 * What lies between the memory transports of one network. The wire decides when something arrives, and whether it
 * arrives at all. The simulator has a wire with virtual time and many kinds of faults.
 */
export interface Wire<T extends Endpoint> {
  /** @returns false if another transport listens at its address */
  attach(transport: T): boolean;
  detach(transport: T): void;
  /** The transport waits for this before it listens, and after it has closed. */
  turn(): Promise<void>;
  /** Calls `dial` later. @returns a function that may cancel the call */
  dialLater(dialer: T, isRetry: boolean, dial: () => void): () => void;
  /** The transport that responds to a dialer at this address; null if no transport does. */
  find(dialer: T, address: string): T | null;
  /** Brings a hello to the listener, and its verdict back. */
  handshake(dialer: T, listener: T, hello: DialHello): Verdict;
  /** See `Transport.probe`. */
  probe(from: T, address: string): Promise<LocalIdentity>;
  /** Brings a message from this end to the opposite end, later. */
  carry(end: End<T>, message: Message, traceId: number | undefined): void;
  /** This end has closed. Closes the opposite end, later. */
  hangUp(end: End<T>, reason: string): void;
}

/** The wire of `memoryNetwork`. Everything arrives in a later iteration of the event loop, and links can be cut. */
export class MemoryWire<T extends Endpoint> implements Wire<T> {
  private readonly listening = new Map<string, T>();
  private readonly cuts = new Map<string, Set<string>>();
  private inFlight: (() => void)[] = [];

  attach(transport: T): boolean {
    if (this.listening.has(transport.address)) return false;
    this.listening.set(transport.address, transport);
    return true;
  }

  detach({ address }: T): void {
    this.listening.delete(address);
  }

  /** Resolves when everything sent before has arrived. */
  turn(): Promise<void> {
    return new Promise((resolve) => this.later(resolve));
  }

  dialLater(_dialer: T, isRetry: boolean, dial: () => void): () => void {
    const timer = isRetry ? setTimeout(dial, RETRY_MS) : undefined;
    if (!isRetry) this.later(dial);
    return () => clearTimeout(timer);
  }

  find(dialer: T, address: string): T | null {
    return this.isCut(dialer.address, address) ? null : (this.listening.get(address) ?? null);
  }

  handshake(_dialer: T, listener: T, hello: DialHello): Verdict {
    return listener.judge(hello);
  }

  async probe(from: T, address: string): Promise<LocalIdentity> {
    await this.turn();
    if (from.isClosed) throw transportClosed();
    const { identity } = from;
    const listener = this.find(from, address);
    if (listener === null) throw unreachable(`${address}: no node listens there`);
    return listener.answerProbe(identity);
  }

  carry({ owner, opposite }: End<T>, message: Message, traceId: number | undefined): void {
    if (this.inFlight.length >= MAX_IN_FLIGHT) return;
    this.later(() => {
      if (this.isCut(owner.address, opposite.owner.address)) return;
      opposite.owner.receive(opposite, { message, traceId });
    });
  }

  hangUp({ opposite }: End<T>, reason: string): void {
    this.later(() => opposite.owner.closeEnd(opposite, reason));
  }

  cut(one: string, other: string): void {
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const) {
      this.cuts.getOrInsertComputed(from, () => new Set()).add(to);
    }
  }

  heal(): void {
    this.cuts.clear();
  }

  /** Runs `task` in a later iteration of the event loop, after everything that is already in flight. */
  private later(task: () => void): void {
    if (this.inFlight.push(task) > 1) return;
    realTime.soon(() => {
      const arrived = this.inFlight;
      this.inFlight = [];
      for (const arrive of arrived) arrive();
    });
  }

  private isCut(from: string, to: string): boolean {
    return this.cuts.get(from)?.has(to) ?? false;
  }
}
