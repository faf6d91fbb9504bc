import type { LocalIdentity, Message, NodeId, PeerState, TransportHandler } from '@quorate/raft';
import {
  FrameParser,
  isResponse,
  laneOf,
  MalformedMessageError,
  MemoryTransport,
  messageFrame,
  type ProtocolRange,
  PROTOCOLS,
  readMessageFrame,
  unreachable,
  type DialHello,
  type End,
  type TracedMessage,
  type TransportLane,
  type Verdict,
  type Wire,
} from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import type { Lifetime } from './lifetime.js';
import type { Lane, LinkConditions, Stall } from './link-conditions.js';

const maxPayloadBytes = 4 * 1024 * 1024;
const dialMs: Span = [2, 40];
const redialMs: Span = [50, 300];
/** Some answers to a probe are outdated when they arrive. */
const probeMs: Span = [2, 1500];
const probeTimeoutMs = 3000;
/** Both ends send keep-alives. An end closes the connection if it has received nothing for this long. */
const silenceMs: Span = [2000, 5000];
/** Probability that the bytes that have arrived are delivered in two parts, split at any byte. */
const cutChance = 0.1;
const restMs: Span = [0, 3];
const outliveMs: Span = [0, 10_000];
const closedReason = 'the connection was closed';

export interface NetworkOptions {
  readonly links: LinkConditions;
  /** If false, each hello names the listener's current incarnation, so the cores must detect emptied nodes themselves. */
  readonly checksIncarnation: boolean;
  /** Whether each frame arrives in one piece, and no response to a probe is late. Default false. */
  readonly isPunctual?: boolean;
  readonly timeline: Timeline;
  readonly random: Random;
  readonly journal: Journal;
}

/** The process that a transport belongs to. */
interface Host {
  readonly id: NodeId;
  readonly lifetime: Lifetime;
  /** Whether its volume is a copy of the volume of another running process. */
  readonly isCopy: boolean;
}

/** The product's memory transport in a simulated process. While the process is paused, its node receives nothing. */
export class NetworkTransport extends MemoryTransport {
  /** Reports the state of a connection to the node. */
  report: (peer: NodeId, state: PeerState) => void = () => undefined;

  constructor(
    readonly host: Host,
    address: string,
    network: Network,
    protocols: ProtocolRange = PROTOCOLS,
  ) {
    super(address, network, protocols);
  }

  /** @param handler a plain object, because its fields are copied */
  override listen(handler: TransportHandler): Promise<string> {
    const { lifetime } = this.host;
    this.report = (peer, state) => lifetime.enter(() => handler.peerState(peer, state));
    return super.listen({
      ...handler,
      greeted: (from, to) => lifetime.enter(() => handler.greeted?.(from, to)),
      received: (received) => lifetime.enter(() => handler.received(received)),
      disconnected: (peer, reason) => lifetime.enter(() => handler.disconnected(peer, reason)),
      peerState: this.report,
      lost: (lost) => {
        if (!this.isClosed) handler.lost?.(lost);
      },
    });
  }

  /** Whether the connection to the peer is open at both ends. The node itself learns of a closed end only later. */
  reaches(peer: NodeId): boolean {
    return this.linkTo(peer)?.end?.opposite.isOpen === true;
  }
}

type NetworkEnd = End<NetworkTransport>;

/** The wire of the simulator. Its connections carry the bytes of frames, as TCP does, on virtual time and with faults. */
export class Network implements Wire<NetworkTransport> {
  /** By address, because a member and a copy of its volume have the same id. */
  private readonly listening = new Map<string, NetworkTransport>();
  /** Further names of addresses, as in DNS. */
  readonly aliases = new Map<string, string>();
  private readonly streams = new WeakMap<NetworkEnd, Stream>();

  constructor(private readonly options: NetworkOptions) {}

  // --- connections ---------------------------------------------------------------------------------

  attach(transport: NetworkTransport): boolean {
    this.listening.set(transport.address, transport);
    return true;
  }

  detach({ address }: NetworkTransport): void {
    this.listening.delete(address);
  }

  private listenerAt(address: string): NetworkTransport | undefined {
    return this.listening.get(this.aliases.get(address) ?? address);
  }

  turn(): Promise<void> {
    return Promise.resolve();
  }

  /** A paused process does not dial. */
  dialLater({ host }: NetworkTransport, isRetry: boolean, dial: () => void): () => void {
    const { timeline, random } = this.options;
    const dialIfAwake = () => {
      if (host.lifetime.isAwake) host.lifetime.enter(dial);
      else cancel = timeline.after(random.between(redialMs), dialIfAwake);
    };
    let cancel = timeline.after(random.between(isRetry ? redialMs : dialMs), dialIfAwake);
    return () => cancel();
  }

  /** A paused process still receives bytes, but responds to no handshake. */
  find({ host }: NetworkTransport, address: string): NetworkTransport | null {
    const { links } = this.options;
    const listener = this.listenerAt(address);
    if (listener?.host.lifetime.isAwake !== true) return null;
    const { id } = listener.host;
    return links.passes(host.id, id) && links.passes(id, host.id) ? listener : null;
  }

  handshake(dialler: NetworkTransport, listener: NetworkTransport, hello: DialHello): Verdict {
    const { incarnation } = this.options.checksIncarnation ? hello.to : listener.identity;
    const verdict = listener.judge({ ...hello, to: { ...hello.to, incarnation } });
    if (verdict.type === 'accepted' && dialler.host.isCopy) this.checkCopy(hello.from, listener);
    return verdict;
  }

  /** A node may accept a copy only while it cannot reach the original, or does not know this volume as a member. */
  private checkCopy({ nodeId: id, incarnation }: LocalIdentity, by: NetworkTransport): void {
    const peer = by.linkTo(id)?.peer;
    if (peer?.incarnation !== incarnation || !by.reaches(id)) return;
    const original = this.listenerAt(peer.address);
    if (original?.identity.incarnation !== incarnation || original.host.isCopy) return;
    const detail = `${by.host.id} accepts a copy of ${id} while the original runs`;
    this.options.journal.violate(rules.noCopies, detail);
  }

  probe(from: NetworkTransport, address: string): Promise<LocalIdentity> {
    const { timeline, random, links, isPunctual } = this.options;
    const { id, lifetime } = from.host;
    return new Promise((resolve, reject) => {
      const end = (settle: () => void) => {
        cancelTimeout();
        lifetime.enter(settle);
      };
      const fail = (why: string) => end(() => reject(unreachable(`${address}: ${why}`)));
      const cancelTimeout = timeline.after(probeTimeoutMs, () =>
        fail('no response before the timeout'),
      );
      timeline.after(random.between(dialMs), () => {
        const listener = this.listenerAt(address);
        if (listener === undefined) return fail('no node listens there');
        const { host } = listener;
        if (from.isClosed || !host.lifetime.isAwake || !links.passes(id, host.id)) return;
        const identity = listener.answerProbe(from.identity);
        timeline.after(random.early(isPunctual ? dialMs : probeMs), () => {
          if (links.passes(host.id, id)) end(() => resolve(identity));
        });
      });
    });
  }

  /** The opposite end closes when a message can reach it, or after it has received nothing for too long. */
  hangUp(end: NetworkEnd): void {
    const { timeline, random } = this.options;
    this.sendClose(end);
    timeline.after(random.between(silenceMs), () => close(end.opposite));
  }

  /** Closes the connections between these two nodes, in both directions. Their copies stay connected. */
  disconnect(one: NodeId, other: NodeId): void {
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const) {
      const end = this.dialledEnd(from, to);
      if (!end) continue;
      close(end);
      close(end.opposite);
    }
  }

  /** The current end of the connection that carries the requests of `from`. */
  private dialledEnd(from: NodeId, to: NodeId): End | null | undefined {
    const dialler = [...this.listening.values()].find(
      ({ host }) => host.id === from && !host.isCopy,
    );
    return dialler?.linkTo(to)?.end;
  }

  private sendClose(end: NetworkEnd): void {
    const { owner, opposite } = end;
    const { lane } = this.streamFrom(end);
    this.options.links.travel(owner.host.id, opposite.owner.host.id, lane, () => close(opposite));
  }

  // --- messages ------------------------------------------------------------------------------------

  /**
   * A copy can have connections, but no messages: it could vote in a term in which the original has already
   * voted, and only an operator can prevent that.
   */
  carry(end: NetworkEnd, message: Message, traceId: number | undefined): void {
    const [from, to] = [end.owner.host, end.opposite.owner.host];
    if (from.isCopy || to.isCopy) return;
    const { random, links } = this.options;
    const { lossChance, duplicateChance } = links.conditions;
    const twice = mayComeTwice(message) && random.chance(duplicateChance);
    const frame = messageFrame(message);
    const stream = this.streamFrom(end);
    if (this.isStalled(end, message, frame.length)) return;
    if (links.outliveChance > 0 && random.chance(links.outliveChance)) {
      return this.deliverMuchLater(end, { message, traceId });
    }
    const arrive = () => this.arrive(end.opposite, stream, frame, traceId);
    for (let copies = twice ? 2 : 1; copies > 0; copies--) {
      if (!random.chance(lossChance)) links.carry(from.id, to.id, stream.lane, arrive, message);
    }
  }

  /**
   * One simulated connection carries both lanes of the TCP transport, and each lane can stall by itself. When the silence is
   * noticed, a control lane closes the whole connection. A bulk lane is opened again, which only the dialler learns.
   */
  private isStalled(end: NetworkEnd, message: Message, bytes: number): boolean {
    const { links, timeline, random } = this.options;
    const { stalled } = this.streamFrom(end);
    const lane = laneOf(message.type);
    const cause = stalled.get(lane);
    if (cause !== undefined && links.stalls.has(cause)) return true;
    const [from, to] = [end.owner.host.id, end.sender.from];
    const stall = [...links.stalls].find((stalls) => stalls(from, to, message, bytes));
    if (stall === undefined) return false;
    stalled.set(lane, stall);
    const dialled = isResponse(message) ? end.opposite : end;
    timeline.after(random.between(silenceMs), () => {
      if (!links.stalls.has(stall)) return;
      if (lane === 'control') return close(end.opposite);
      stalled.delete(lane);
      if (!dialled.isOpen) return;
      const { from: peer, protocol } = dialled.sender;
      dialled.owner.report(peer, { connected: false, error: closedReason, protocol: null });
      dialled.owner.report(peer, { connected: true, error: null, protocol });
    });
    return true;
  }

  /** Delivers the message on whichever connection the same two volumes have then, as the `Transport` contract permits. */
  private deliverMuchLater(
    { sender: to, opposite: { sender: from } }: End,
    traced: TracedMessage,
  ): void {
    const { timeline, random } = this.options;
    timeline.after(random.between(outliveMs), () => {
      const end = isResponse(traced.message)
        ? this.dialledEnd(to.from, from.from)
        : this.dialledEnd(from.from, to.from)?.opposite;
      const isSame =
        end?.sender.incarnation === from.incarnation &&
        end.opposite.sender.incarnation === to.incarnation;
      if (isSame && !(end as NetworkEnd).owner.host.isCopy) end.owner.receive(end, traced);
    });
  }

  private arrive(end: NetworkEnd, stream: Stream, frame: Buffer, traceId?: number): void {
    // As in TCP, a sender to a closed end learns that it is closed.
    if (!end.isOpen) return this.sendClose(end);
    const { random, timeline, journal, links } = this.options;
    if (random.chance(links.conditions.noiseChance)) {
      stream.arrived(corrupted(frame, random), traceId);
      stream.isCorrupted = true;
      journal.counts.framesGarbled++;
    } else stream.arrived(frame, traceId);
    const isCut = !this.options.isPunctual && random.chance(cutChance);
    const cut = isCut ? random.integer([0, stream.waitingBytes]) : 0;
    this.deliver(end, stream, cut);
    if (cut > 0) timeline.after(random.between(restMs), () => this.deliver(end, stream, 0));
  }

  /** Delivers the bytes that have arrived, except the last `left` bytes. */
  private deliver(end: NetworkEnd, stream: Stream, left: number): void {
    const { journal } = this.options;
    try {
      for (const traced of stream.take(left)) {
        if (!end.isOpen) return;
        journal.counts.messages++;
        end.owner.receive(end, traced);
      }
    } catch (error) {
      if (!(error instanceof MalformedMessageError)) throw error;
      const [from, to] = [end.sender.from, end.owner.host.id];
      if (!stream.isCorrupted) {
        journal.violate(rules.wireForm, `from ${from} to ${to}: ${error.message}`);
      }
      journal.counts.streamsBroken++;
      journal.log(to, () => `closes its connection to ${from}: ${error.message}`);
      close(end);
    }
  }

  private streamFrom(end: NetworkEnd): Stream {
    return this.streams.getOrInsertComputed(end, () => new Stream());
  }
}

function close(end: End): void {
  end.owner.closeEnd(end, closedReason);
}

function mayComeTwice({ type }: Message): boolean {
  return type !== 'propose-request' && type !== 'membership-request';
}

/**
 * Does not change the length of the frame. The receiver would wait for more bytes, and the oracles could not
 * detect the reason.
 */
function corrupted(frame: Buffer, random: Random): Buffer {
  const bytes = Buffer.from(frame);
  const at = random.integer([4, bytes.length - 1]);
  bytes.writeUInt8(bytes.readUInt8(at) ^ random.integer([1, 255]), at);
  return bytes;
}

/** One direction of a connection. The product's own parser reads the bytes that have arrived. */
class Stream {
  readonly lane: Lane = { busyUntil: 0 };
  readonly stalled = new Map<TransportLane, Stall>();
  /** Whether corrupted bytes have arrived. */
  isCorrupted = false;
  private readonly parser = new FrameParser(maxPayloadBytes);
  private waiting: Buffer = Buffer.alloc(0);
  /** One for each frame that has arrived and was not taken yet. */
  private readonly traceIds: (number | undefined)[] = [];

  get waitingBytes(): number {
    return this.waiting.length;
  }

  /** @param traceId not in the frame, because a run must be the same whether it is watched or not */
  arrived(frame: Buffer, traceId?: number): void {
    this.traceIds.push(traceId);
    this.waiting = this.waiting.length === 0 ? frame : Buffer.concat([this.waiting, frame]);
  }

  /**
   * Parses all bytes except the last `left` bytes.
   * @returns the complete messages
   * @throws MalformedMessageError
   */
  *take(left: number): Generator<TracedMessage> {
    const chunk = this.waiting.subarray(0, this.waiting.length - left);
    this.waiting = this.waiting.subarray(chunk.length);
    this.parser.push(chunk);
    for (let payload = this.parser.next(); payload !== null; payload = this.parser.next()) {
      yield { ...readMessageFrame(payload), traceId: this.traceIds.shift() };
    }
  }
}
