import type { NodeId } from '../../core/entry.js';
import type { Message } from '../../core/message.js';
import type { TransportCounters } from '../counters.js';
import type { LocalIdentity } from '../hello-parts.js';
import type { LostMessage, PeerAddress, Transport, TransportHandler } from '../transport.js';
import type { Direction, FaultEvent, InjectedFault } from './fault.js';
import { Faults } from './faults.js';

/** The most messages that are delayed at the same time, for all peers together. Further messages are lost. */
const MAX_HELD = 10_000;

type Passing = Omit<LostMessage, 'reason'>;

/** Options of `faultyTransport`. */
export interface FaultyTransportOptions {
  /** Random numbers in [0, 1) that decide which messages are lost. Default: `Math.random`. */
  readonly random?: () => number;
}

/**
 * Adds `faults` to a transport: with it, tests can inject faults between this node and its peers. A fault
 * affects only messages. Connections, keep-alives and `probe` still work, so a node notices a cut only
 * because its peer is silent, as in a real network.
 */
export function faultyTransport(
  transport: Transport,
  options: FaultyTransportOptions = {},
): FaultyTransport {
  return new FaultyTransport(transport, options);
}

/** The type that `faultyTransport` returns. */
export class FaultyTransport implements Transport {
  /** Injects, lists and ends faults. */
  readonly faults: Faults;
  /** The delayed messages of each peer. */
  private readonly lines: Record<Direction, Map<NodeId, DelayLine>> = {
    in: new Map(),
    out: new Map(),
  };
  private lostMessages = 0;
  private handler: TransportHandler | null = null;

  constructor(
    readonly transport: Transport,
    { random = Math.random }: FaultyTransportOptions,
  ) {
    this.faults = new Faults((event) => this.faultChanged(event), random);
  }

  get counters(): Readonly<TransportCounters> | undefined {
    return this.transport.counters;
  }

  /** @internal */
  get checkAlone(): Transport['checkAlone'] {
    return this.transport.checkAlone;
  }

  /** Number of messages that were lost because of injected faults. */
  get lost(): number {
    return this.lostMessages;
  }

  listen(handler: TransportHandler): Promise<string> {
    this.handler = handler;
    const { directory } = handler;
    return this.transport.listen({
      ...(directory !== undefined && { directory }),
      identity: () => handler.identity(),
      received: (received) => {
        const { from: peer, message, traceId } = received;
        this.pass({ peer, direction: 'in', message, traceId }, () => handler.received(received));
      },
      disconnected: (peer, reason) => handler.disconnected(peer, reason),
      refused: (remote, reason) => handler.refused(remote, reason),
      peerState: (peer, state) => handler.peerState(peer, state),
      slowLookup: (host) => handler.slowLookup?.(host),
      lost: (lost) => handler.lost?.(lost),
      greeted: (from, to) => handler.greeted?.(from, to),
    });
  }

  setPeers(peers: readonly PeerAddress[]): void {
    this.transport.setPeers(peers);
  }

  send(to: NodeId, message: Message, traceId?: number): void {
    this.pass({ peer: to, direction: 'out', message, traceId }, () =>
      this.transport.send(to, message, traceId),
    );
  }

  probe(address: string): Promise<LocalIdentity> {
    return this.transport.probe(address);
  }

  async close(): Promise<void> {
    this.faults.close();
    for (const lines of Object.values(this.lines)) {
      for (const line of lines.values()) line.clear();
    }
    await this.transport.close();
  }

  /** When a fault is healed before its time, the delayed messages of that peer are sent immediately. */
  private faultChanged(event: FaultEvent): void {
    if (event.type === 'fault-healed' && event.why === 'healed') {
      for (const lines of Object.values(this.lines)) lines.get(event.peer)?.flush();
    }
    this.handler?.fault?.(event);
  }

  private pass(passing: Passing, deliver: () => void): void {
    const { peer, direction } = passing;
    const { lostBy, delayMs } = this.faults.effectOn(peer, direction);
    const line = this.lines[direction].get(peer);
    if (lostBy !== null) this.lose(passing, inWords(lostBy));
    else if (delayMs > 0 || (line?.length ?? 0) > 0) this.hold(passing, delayMs, deliver);
    else deliver();
  }

  private hold(passing: Passing, delayMs: number, deliver: () => void): void {
    const { peer, direction } = passing;
    if (this.held() >= MAX_HELD) {
      this.lose(passing, `the limit of ${MAX_HELD} delayed messages is reached`);
      return;
    }
    const line = this.lines[direction].getOrInsertComputed(peer, () => new DelayLine());
    line.add(delayMs, () => {
      // A cut also loses messages that were delayed when it began.
      const cutBy = this.faults.cutBy(peer, direction);
      if (cutBy !== null) this.lose(passing, inWords(cutBy));
      else deliver();
    });
  }

  private lose(passing: Passing, reason: string): void {
    this.lostMessages++;
    this.handler?.lost?.({ ...passing, reason });
  }

  private held(): number {
    let held = 0;
    for (const lines of Object.values(this.lines)) {
      for (const line of lines.values()) held += line.length;
    }
    return held;
  }
}

function inWords({ effect, owner }: InjectedFault): string {
  return effect.type === 'loss' ? `lost at random, by ${owner}` : `cut by ${owner}`;
}

/** Delays messages and keeps their order, even if a later message has a shorter delay. */
class DelayLine {
  private held: { readonly due: number; readonly release: () => void }[] = [];
  private timer: NodeJS.Timeout | undefined;

  get length(): number {
    return this.held.length;
  }

  add(delayMs: number, release: () => void): void {
    this.held.push({ due: performance.now() + delayMs, release });
    if (this.held.length === 1) this.wait();
  }

  /** Sends all delayed messages now. */
  flush(): void {
    clearTimeout(this.timer);
    const all = this.held;
    this.held = [];
    for (const { release } of all) release();
  }

  /** Drops all delayed messages. */
  clear(): void {
    clearTimeout(this.timer);
    this.held = [];
  }

  private wait(): void {
    const [first] = this.held;
    if (first === undefined) return;
    this.timer = setTimeout(() => this.releaseDue(), first.due - performance.now());
  }

  private releaseDue(): void {
    const now = performance.now();
    const waiting = this.held.findIndex(({ due }) => due > now);
    const due = this.held.splice(0, waiting < 0 ? this.held.length : waiting);
    for (const { release } of due) release();
    clearTimeout(this.timer);
    this.wait();
  }
}
