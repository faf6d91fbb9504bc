import {
  createServer,
  type AddressInfo,
  type DropArgument,
  type Server,
  type Socket,
} from 'node:net';
import type { NodeId } from '../core/entry.js';
import type { Message } from '../core/message.js';
import { formatAddress, type HostAndPort } from './address.js';
import { failure } from './failures.js';
import { messageFrame } from './frame.js';
import type { SendResult } from './framed-socket.js';
import { InboundConnection, type Caller } from './inbound-connection.js';
import { laneOf, type Lane } from './lane.js';
import type { TcpSettings } from './tcp-settings.js';
import { TlsHandshake } from './tls/tls-handshake.js';
import type { TransportHandler } from './transport.js';

/** An accepted connection in any state, also during its handshake. */
type Accepted = Pick<InboundConnection, 'close'>;

/** Accepts connections from peers. */
export class Listener {
  private readonly server: Server;
  private readonly peers = new InboundPeers();
  private readonly connections = new Set<InboundConnection>();
  /** Connections whose other side has not identified itself yet, oldest first, by accepted socket. */
  private readonly unidentified = new Map<Socket, Accepted>();
  private closed = false;

  constructor(
    private readonly settings: TcpSettings,
    private readonly handler: TransportHandler,
  ) {
    const { maxConnections } = settings.limits;
    this.server = createServer((socket) => this.take(socket));
    this.server.maxConnections = maxConnections;
    this.server.on('drop', (dropped) =>
      this.refused(remoteOf(dropped), `the limit of ${maxConnections} connections is reached`),
    );
  }

  /**
   * @returns the port
   * @throws RaftError `invalid-argument`
   */
  listen(at: HostAndPort): Promise<number> {
    const { server } = this;
    return new Promise((resolve, reject) => {
      server.once('error', (error) => reject(cannotListen(at, error)));
      server.listen(at, () => {
        server.removeAllListeners('error');
        // An error here concerns one new connection, for example when the process has too many open files.
        server.on('error', (error) => this.refused('unknown', error.message));
        resolve((server.address() as AddressInfo).port);
      });
    });
  }

  send(to: NodeId, message: Message, traceId?: number): SendResult {
    return this.peers.send(to, message, traceId);
  }

  keepAlive(): void {
    for (const connection of this.connections) connection.keepAlive();
  }

  close(): Promise<void> {
    this.closed = true;
    const all: Accepted[] = [...this.unidentified.values(), ...this.connections];
    for (const accepted of all) accepted.close('this node is shutting down');
    return new Promise((resolve) => {
      this.server.close(() => resolve());
    });
  }

  private take(socket: Socket): void {
    this.makeRoom();
    const remote = remoteOf(socket);
    const add = (accepted: Accepted) => this.unidentified.set(socket, accepted);
    const accept = (secured: Socket) =>
      add(this.accept(secured, remote, () => this.unidentified.delete(socket)));
    socket.once('close', () => this.unidentified.delete(socket));
    const { tls, limits } = this.settings;
    if (tls === null) {
      accept(socket);
      return;
    }
    const failed = (reason: string) => this.refused(remote, reason);
    add(new TlsHandshake(socket, tls, limits.handshakeMs, { secured: accept, failed }));
  }

  private makeRoom(): void {
    const { maxHandshakes } = this.settings.limits;
    for (const [socket, accepted] of this.unidentified) {
      if (this.unidentified.size < maxHandshakes) return;
      this.unidentified.delete(socket);
      accepted.close(
        `the other side did not identify itself, and there were ${maxHandshakes} newer connections`,
      );
    }
  }

  private accept(socket: Socket, remote: string, identified: () => void): InboundConnection {
    const { handler, peers } = this;
    const connection: InboundConnection = new InboundConnection(socket, this.settings, {
      identity: () => handler.identity(),
      greeted: (from, to) => handler.greeted?.(from, to),
      directory: handler.directory,
      accepted: (caller) => {
        identified();
        peers.accept(caller, connection);
      },
      received: ({ dialer, protocol }, traced) => {
        const { nodeId: from, incarnation, clusterId } = dialer;
        this.settings.counters.messagesReceived++;
        handler.received({ from, incarnation, clusterId, protocol, ...traced });
      },
      refused: (reason) => this.refused(remote, reason),
      disconnected: (caller, reason, broken) => {
        if (!peers.closed(caller, connection) || this.closed) return;
        const { nodeId } = caller.dialer;
        // A closed bulk lane does not mean that the peer has failed. The peer opens it again.
        if (caller.lane === 'control') handler.disconnected(nodeId, reason);
        else if (broken) this.refused(remote, `closed the bulk lane of ${nodeId}: ${reason}`);
      },
    });
    this.connections.add(connection);
    socket.once('close', () => this.connections.delete(connection));
    return connection;
  }

  private refused(remote: string, reason: string): void {
    if (this.closed) return;
    this.settings.counters.refused++;
    this.handler.refused(remote, reason);
  }
}

function remoteOf(socket: Socket | DropArgument | undefined): string {
  const { remoteAddress, remotePort } = socket ?? {};
  if (remoteAddress === undefined || remotePort === undefined) return 'unknown';
  return formatAddress({ host: remoteAddress, port: remotePort });
}

function cannotListen(at: HostAndPort, error: NodeJS.ErrnoException): Error {
  const reason =
    error.code === 'EADDRINUSE'
      ? 'another process uses it (EADDRINUSE); stop that process or choose another port'
      : error.message;
  return failure('invalid-argument', `cannot listen on ${formatAddress(at)}: ${reason}`, error);
}

/** The open connections from one peer. The bulk lane is closed with the control lane. */
interface InboundPeer {
  readonly caller: Caller;
  readonly lanes: Map<Lane, InboundConnection>;
}

/** The peers that have connected to this node, and the connections on which they get responses. */
class InboundPeers {
  private readonly peers = new Map<NodeId, InboundPeer>();

  /** A peer has one connection for each lane: a new connection replaces the earlier connection. */
  accept(caller: Caller, connection: InboundConnection): void {
    const { dialer, lane } = caller;
    const peer = this.peers.get(dialer.nodeId);
    if (lane === 'control') {
      this.peers.set(dialer.nodeId, { caller, lanes: new Map([[lane, connection]]) });
      for (const earlier of peer?.lanes.values() ?? []) earlier.close(REPLACED);
    } else if (peer?.caller.dialer.incarnation === dialer.incarnation) {
      const earlier = peer.lanes.get(lane);
      peer.lanes.set(lane, connection);
      earlier?.close(REPLACED);
    } else {
      connection.close(`${dialer.nodeId} has no open control lane`);
    }
  }

  /** Returns false if this connection was replaced by a newer connection, or was never accepted. */
  closed({ dialer, lane }: Caller, connection: InboundConnection): boolean {
    const peer = this.peers.get(dialer.nodeId);
    if (peer?.lanes.get(lane) !== connection) return false;
    peer.lanes.delete(lane);
    if (lane === 'control') {
      this.peers.delete(dialer.nodeId);
      for (const other of peer.lanes.values()) other.close('the control lane closed');
    }
    return true;
  }

  send(to: NodeId, message: Message, traceId?: number): SendResult {
    const peer = this.peers.get(to);
    if (peer === undefined) return 'closed';
    const frame = messageFrame(message, traceId);
    return peer.lanes.get(laneOf(message.type))?.send(frame) ?? 'closed';
  }
}

const REPLACED = 'replaced by a newer connection';
