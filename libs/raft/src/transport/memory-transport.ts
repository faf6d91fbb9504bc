import type { NodeId } from '../core/entry.js';
import { isResponse } from '../core/message.js';
import type { Message } from '../core/message.js';
import {
  alreadyListening,
  failure,
  notListening,
  transportClosed,
  unreachable,
} from './failures.js';
import type { TracedMessage } from './frame.js';
import { judgeHello } from './handshake.js';
import type { Dialer } from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';
import { notSent } from './loss.js';
import { MemoryWire } from './memory-wire.js';
import { isTemporary, refuseCopies } from './peer-directory.js';
import { protocolRange } from './protocol.js';
import type { ProtocolRange } from './protocol.js';
import { samePeer } from './transport.js';
import type { PeerAddress, Transport, TransportHandler } from './transport.js';

/** Milliseconds until a failed connection is tried again. */
const RETRY_MS = 20;

/** Connects the nodes of one process, for tests and examples. An address may be any name. */
export interface MemoryNetwork {
  /** The transport of the node at `address`. `protocol` as in `TcpTransportOptions`. */
  transport(address: string, options?: { readonly protocol?: Partial<ProtocolRange> }): Transport;
  /** Loses all messages between the two addresses, in both directions. Neither side is notified. */
  cut(one: string, other: string): void;
  /** Ends every cut. */
  heal(): void;
}

/** Creates a network. Nodes of different networks cannot reach each other. */
export function memoryNetwork(): MemoryNetwork {
  const wire = new MemoryWire<MemoryTransport>();
  return {
    transport: (address, { protocol } = {}) =>
      new MemoryTransport(address, wire, protocolRange(protocol)),
    cut: (one, other) => wire.cut(one, other),
    heal: () => wire.heal(),
  };
}

/** An accepted connection. It is open while both ends refer to it. */
interface Connection {
  readonly from: MemoryTransport;
  readonly dialer: Dialer;
  readonly protocol: number;
  readonly to: MemoryTransport;
  readonly peer: PeerAddress;
}

/** A peer, with the address that was dialled last. */
interface Link {
  peer: PeerAddress;
  connection: Connection | null;
  error: string | null;
  retryTimer: NodeJS.Timeout | undefined;
}

class MemoryTransport implements Transport {
  private handler: TransportHandler | null = null;
  private closed = false;
  private readonly links = new Map<NodeId, Link>();
  private readonly inbound = new Map<NodeId, Connection>();

  constructor(
    private readonly address: string,
    private readonly wire: MemoryWire<MemoryTransport>,
    private readonly protocols: ProtocolRange,
  ) {}

  async listen(handler: TransportHandler): Promise<string> {
    await this.turn();
    if (this.closed) throw transportClosed();
    if (this.handler !== null) throw alreadyListening();
    if (!this.wire.attach(this.address, this)) {
      throw failure('invalid-argument', `another node listens at ${this.address}`);
    }
    this.handler = handler;
    return this.address;
  }

  setPeers(peers: readonly PeerAddress[]): void {
    if (this.closed) return;
    if (this.handler === null) throw notListening();
    const wanted = new Map(peers.map((peer) => [peer.id, peer]));
    for (const link of this.links.values()) {
      if (!samePeer(link.peer, wanted.get(link.peer.id))) this.drop(link);
    }
    for (const peer of peers) {
      if (this.links.has(peer.id)) continue;
      const link: Link = { peer, connection: null, error: null, retryTimer: undefined };
      this.links.set(peer.id, link);
      this.wire.later(() => this.dial(link));
    }
  }

  send(to: NodeId, message: Message, traceId?: number): void {
    const response = isResponse(message);
    const connection = response ? this.inbound.get(to) : this.links.get(to)?.connection;
    if (!connection) {
      this.handler?.lost?.(notSent(to, message, traceId, 'closed'));
      return;
    }
    const target = response ? connection.from : connection.to;
    const traced = { message, traceId };
    this.wire.carry(this.address, target.address, () => target.receive(connection, traced));
  }

  async probe(address: string): Promise<LocalIdentity> {
    await this.turn();
    if (this.closed) throw transportClosed();
    if (this.handler === null) throw notListening();
    const answering = this.wire.find(this.address, address);
    if (!answering?.handler) throw unreachable(`${address}: no node listens there`);
    answering.handler.greeted?.(this.handler.identity(), null);
    return answering.handler.identity();
  }

  async close(): Promise<void> {
    if (!this.closed) {
      this.closed = true;
      if (this.handler !== null) this.wire.detach(this.address);
      for (const link of this.links.values()) this.drop(link);
      for (const connection of this.inbound.values()) {
        this.wire.later(() => connection.from.lost(connection, `${this.address} closed`));
      }
      this.inbound.clear();
    }
    await this.turn();
  }

  private dial(link: Link): void {
    const { id } = link.peer;
    if (this.handler === null || this.links.get(id) !== link) return;
    const { directory } = this.handler;
    const peer = { ...link.peer, address: directory?.addressOf(id) ?? link.peer.address };
    link.peer = peer;
    const acceptor = this.wire.find(this.address, peer.address);
    if (!acceptor?.handler) {
      directory?.failed(id, peer.address, null);
      return this.failed(link, `no node listens at ${peer.address}`);
    }

    const answering = acceptor.handler;
    const from = this.handler.identity();
    const to = { nodeId: id, incarnation: peer.incarnation };
    answering.greeted?.(from, to);
    const hello = { protocols: this.protocols, lane: 'control', from, to } as const;
    const fit = judgeHello(answering.identity(), acceptor.protocols, hello);
    const verdict = refuseCopies(fit, answering.directory);
    if (verdict.type === 'refused') {
      const { refusal } = verdict;
      if (!isTemporary(refusal)) answering.refused(this.address, refusal.message);
      directory?.failed(id, peer.address, refusal);
      return this.failed(link, refusal.message);
    }
    const { dialer, protocol } = verdict;
    link.connection = { from: this, dialer, protocol, to: acceptor, peer };
    acceptor.accept(link.connection);
    link.error = null;
    directory?.answered(id, peer.address, answering.identity());
    this.handler.peerState(peer.id, { connected: true, error: null, protocol });
  }

  private accept(connection: Connection): void {
    const { nodeId } = connection.dialer;
    const earlier = this.inbound.get(nodeId);
    this.inbound.set(nodeId, connection);
    if (earlier) {
      this.wire.later(() => earlier.from.lost(earlier, 'replaced by a newer connection'));
    }
  }

  private receive(connection: Connection, traced: TracedMessage): void {
    const { dialer, protocol, peer } = connection;
    const { nodeId: from, incarnation, clusterId } = dialer;
    if (this.inbound.get(from) === connection) {
      this.handler?.received({ from, incarnation, clusterId, protocol, ...traced });
    } else if (this.links.get(peer.id)?.connection === connection) {
      const { id: from, incarnation } = peer;
      this.handler?.received({ from, incarnation, clusterId, protocol, ...traced });
    }
  }

  /** The other end of a connection that this transport dialled was closed. */
  private lost(connection: Connection, reason: string): void {
    const { id } = connection.peer;
    const link = this.links.get(id);
    if (link?.connection !== connection) return;
    this.handler?.directory?.closed(id);
    this.failed(link, reason);
  }

  private failed(link: Link, error: string): void {
    const changed = link.connection !== null || link.error !== error;
    link.connection = null;
    link.error = error;
    link.retryTimer = setTimeout(() => this.dial(link), RETRY_MS);
    if (changed) this.handler?.peerState(link.peer.id, { connected: false, error, protocol: null });
  }

  private drop({ peer, connection, retryTimer }: Link): void {
    clearTimeout(retryTimer);
    this.links.delete(peer.id);
    if (connection !== null) this.wire.later(() => connection.to.disconnected(connection));
  }

  private disconnected(connection: Connection): void {
    const { nodeId } = connection.dialer;
    if (this.inbound.get(nodeId) !== connection) return;
    this.inbound.delete(nodeId);
    this.handler?.disconnected(nodeId, `${connection.from.address} closed`);
  }

  /** Resolves when everything sent before has arrived. */
  private turn(): Promise<void> {
    return new Promise((resolve) => this.wire.later(resolve));
  }
}
