import type { NodeId } from '../core/entry.js';
import { isResponse } from '../core/message.js';
import type { Message } from '../core/message.js';
import { alreadyListening, failure, notListening, transportClosed } from './failures.js';
import type { TracedMessage } from './frame.js';
import { judgeHello } from './handshake.js';
import type { Verdict } from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';
import { notSent } from './loss.js';
import { MemoryWire } from './memory-wire.js';
import type { DialHello, End, Endpoint, Wire } from './memory-wire.js';
import { isTemporary, refuseCopies } from './peer-directory.js';
import { PROTOCOLS } from './protocol.js';
import { samePeer } from './transport.js';
import type { PeerAddress, Transport, TransportHandler } from './transport.js';

/**
 * Connects the nodes of one process, for tests and examples. A member's address has the form
 * `host:port`, such as `n1:1`, but need not exist.
 */
export interface MemoryNetwork {
  /** The transport of the node at `address`. */
  transport(address: string): Transport;
  /** Loses all messages between the two addresses, in both directions. Neither side is notified. */
  cut(one: string, other: string): void;
  /** Ends every cut. */
  heal(): void;
}

/** Creates a network. Nodes of different networks cannot reach each other. */
export function memoryNetwork(): MemoryNetwork {
  const wire = new MemoryWire<MemoryTransport>();
  return {
    transport: (address) => new MemoryTransport(address, wire),
    cut: (one, other) => wire.cut(one, other),
    heal: () => wire.heal(),
  };
}

/** A peer, with the address that was dialled last. */
interface Link {
  peer: PeerAddress;
  /** null while there is no connection. */
  end: End<MemoryTransport> | null;
  error: string | null;
  cancelDial?: () => void;
}

/** Dials, greets, rejects and reconnects, on any wire. All transports of one wire must be of the same class. */
export class MemoryTransport implements Transport, Endpoint {
  isClosed = false;
  private listeningHandler: TransportHandler | null = null;
  /** The peers that this node dials. These connections carry its requests. */
  private readonly links = new Map<NodeId, Link>();
  /** The latest accepted connection of each peer. These connections carry the peers' requests. */
  private readonly inbound = new Map<NodeId, End<MemoryTransport>>();

  constructor(
    readonly address: string,
    private readonly wire: Wire<MemoryTransport>,
    private readonly protocols = PROTOCOLS,
  ) {}

  // --- for the node --------------------------------------------------------------------------------

  async listen(handler: TransportHandler): Promise<string> {
    await this.wire.turn();
    if (this.isClosed) throw transportClosed();
    if (this.listeningHandler !== null) throw alreadyListening();
    if (!this.wire.attach(this)) {
      throw failure('invalid-argument', `another node listens at ${this.address}`);
    }
    this.listeningHandler = handler;
    return this.address;
  }

  setPeers(peers: readonly PeerAddress[]): void {
    if (this.isClosed) return;
    if (this.listeningHandler === null) throw notListening();
    const wanted = new Map(peers.map((peer) => [peer.id, peer]));
    for (const link of this.links.values()) {
      if (!samePeer(link.peer, wanted.get(link.peer.id))) this.drop(link);
    }
    for (const peer of peers) {
      if (this.links.has(peer.id)) continue;
      const link: Link = { peer, end: null, error: null };
      this.links.set(peer.id, link);
      link.cancelDial = this.wire.dialLater(this, false, () => this.dial(link));
    }
  }

  send(to: NodeId, message: Message, traceId?: number): void {
    const end = isResponse(message) ? this.inbound.get(to) : this.links.get(to)?.end;
    if (end) this.wire.carry(end, message, traceId);
    else this.listeningHandler?.lost?.(notSent(to, message, traceId, 'closed'));
  }

  probe(address: string): Promise<LocalIdentity> {
    return this.wire.probe(this, address);
  }

  async close(): Promise<void> {
    if (!this.isClosed) {
      this.isClosed = true;
      if (this.listeningHandler !== null) this.wire.detach(this);
      for (const link of this.links.values()) this.drop(link);
      const accepted = [...this.inbound.values()];
      this.inbound.clear();
      for (const end of accepted) this.closeEnd(end, `${this.address} closed`);
    }
    await this.wire.turn();
  }

  // --- for the wire --------------------------------------------------------------------------------

  get identity(): LocalIdentity {
    return this.handler.identity();
  }

  /** undefined if this node does not dial the peer. */
  linkTo(peer: NodeId): Readonly<Link> | undefined {
    return this.links.get(peer);
  }

  judge(hello: DialHello): Verdict {
    return refuseCopies(judgeHello(this.identity, this.protocols, hello), this.handler.directory);
  }

  answerProbe(from: LocalIdentity): LocalIdentity {
    this.handler.greeted?.(from, null);
    return this.identity;
  }

  receive({ isOpen, sender }: End, traced: TracedMessage): void {
    const { from, incarnation, clusterId, protocol } = sender;
    if (isOpen) this.handler.received({ from, incarnation, clusterId, protocol, ...traced });
  }

  /** The node is only notified if it still uses the connection. */
  closeEnd(end: End<MemoryTransport>, reason: string): void {
    if (!end.isOpen) return;
    end.isOpen = false;
    if (end.opposite.isOpen) this.wire.hangUp(end, reason);
    const peer = end.sender.from;
    const link = this.links.get(peer);
    if (link?.end === end) {
      this.handler.directory?.closed(peer);
      this.failed(link, reason);
    } else if (this.inbound.get(peer) === end) {
      this.inbound.delete(peer);
      this.handler.disconnected(peer, reason);
    }
  }

  // --- connections ---------------------------------------------------------------------------------

  private get handler(): TransportHandler {
    if (this.listeningHandler === null) throw notListening();
    return this.listeningHandler;
  }

  private dial(link: Link): void {
    const { id, incarnation } = link.peer;
    if (this.links.get(id) !== link) return;
    const { directory } = this.handler;
    const address = directory?.addressOf(id) ?? link.peer.address;
    link.peer = { id, incarnation, address };
    const listener = this.wire.find(this, address);
    if (listener === null) {
      directory?.failed(id, address, null);
      return this.failed(link, `no node listens at ${address}`);
    }

    const { identity: from, protocols } = this;
    const to = { nodeId: id, incarnation };
    listener.handler.greeted?.(from, to);
    const verdict = this.wire.handshake(this, listener, { protocols, lane: 'control', from, to });
    if (verdict.type === 'refused') {
      const { refusal } = verdict;
      if (!isTemporary(refusal)) listener.handler.refused(this.address, refusal.message);
      directory?.failed(id, address, refusal);
      return this.failed(link, refusal.message);
    }
    const { dialer, protocol } = verdict;
    link.end = this.connect(listener, dialer.clusterId, protocol);
    link.error = null;
    directory?.answered(id, address, listener.identity);
    this.handler.peerState(id, { connected: true, error: null, protocol });
  }

  /** Opens a connection, which replaces an earlier connection from this node's id. @returns this node's end */
  private connect(
    listener: MemoryTransport,
    clusterId: string,
    protocol: number,
  ): End<MemoryTransport> {
    const senderOf = ({ nodeId: from, incarnation }: LocalIdentity) => ({
      from,
      incarnation,
      clusterId,
      protocol,
    });
    const near: End<MemoryTransport> = {
      owner: this,
      sender: senderOf(listener.identity),
      isOpen: true,
      get opposite() {
        return far;
      },
    };
    const far = { owner: listener, sender: senderOf(this.identity), isOpen: true, opposite: near };
    const earlier = listener.inbound.get(far.sender.from);
    listener.inbound.set(far.sender.from, far);
    if (earlier) listener.closeEnd(earlier, 'replaced by a newer connection');
    return near;
  }

  private failed(link: Link, error: string): void {
    const changed = link.end !== null || link.error !== error;
    link.end = null;
    link.error = error;
    link.cancelDial = this.wire.dialLater(this, true, () => this.dial(link));
    if (changed) this.handler.peerState(link.peer.id, { connected: false, error, protocol: null });
  }

  private drop({ peer, end, cancelDial }: Link): void {
    cancelDial?.();
    this.links.delete(peer.id);
    if (end !== null) this.closeEnd(end, `${this.address} closed`);
  }
}
