import type {
  HelloTarget,
  LocalIdentity,
  Message,
  NodeId,
  PeerAddress,
  ProtocolRange,
  Received,
  Transport,
  TransportHandler,
} from '@quorate/raft';
import { notSent, type PeerDirectory, PROTOCOLS, unreachable } from '@quorate/raft/internals';
import type { Host, Port } from './connection.js';
import type { Lifetime } from './lifetime.js';
import type { Network } from './network.js';

/** The transport of a `RaftNode` on the simulated network. It ends with the process that it belongs to. */
export class NetworkTransport implements Transport, Host {
  /** Both are known when it listens. */
  id: NodeId = '';
  incarnation = '';
  private opened: { readonly port: Port; readonly handler: TransportHandler } | null = null;

  constructor(
    readonly address: string,
    private readonly network: Network,
    private readonly lifetime: Lifetime,
    readonly protocols: ProtocolRange = PROTOCOLS,
    readonly isCopy = false,
  ) {}

  // --- for the node --------------------------------------------------------------------------------

  listen(handler: TransportHandler): Promise<string> {
    if (!this.lifetime.isAlive) return Promise.reject(new Error('the process has ended'));
    ({ nodeId: this.id, incarnation: this.incarnation } = handler.identity());
    const port = this.network.open(this);
    this.opened = { port, handler };
    return Promise.resolve(this.address);
  }

  setPeers(peers: readonly PeerAddress[]): void {
    this.network.setPeers(this.port, peers);
  }

  send(to: NodeId, message: Message, traceId?: number): void {
    if (!this.port.isOpen) return;
    const isSent = this.network.send(this.port, to, message, traceId);
    if (!isSent) this.handler.lost?.(notSent(to, message, traceId, 'closed'));
  }

  probe(address: string): Promise<LocalIdentity> {
    return new Promise((resolve, reject) => {
      this.network.probe(this.port, address, (reply) =>
        this.lifetime.enter(() => {
          if ('identity' in reply) resolve(reply.identity);
          else reject(unreachable(`${address}: ${reply.error}`));
        }),
      );
    });
  }

  close(): Promise<void> {
    if (this.opened?.port.isOpen === true) this.network.close(this.port);
    return Promise.resolve();
  }

  /** Whether it is connected to a running process of the peer. */
  reaches(peer: NodeId): boolean {
    return this.network.reaches(this.port, peer);
  }

  // --- for the network -----------------------------------------------------------------------------

  get clusterId(): string | null {
    return this.identity.clusterId;
  }

  get identity(): LocalIdentity {
    return this.handler.identity();
  }

  get isAwake(): boolean {
    return this.lifetime.isAwake;
  }

  get directory(): PeerDirectory {
    const { directory } = this.handler;
    if (directory === undefined) throw new Error('the simulated network needs a peer directory');
    return {
      addressOf: (peer) => directory.addressOf(peer),
      answered: (peer, address, identity) => directory.answered(peer, address, identity),
      failed: (peer, address, refusal) => {
        directory.failed(peer, address, refusal);
        const error = refusal?.message ?? `no node listens at ${address}`;
        this.handler.peerState(peer, { connected: false, error, protocol: null });
      },
      closed: (peer) => directory.closed(peer),
      refusalOf: (dialer) => directory.refusalOf(dialer),
    };
  }

  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    this.lifetime.enter(() => this.handler.greeted?.(from, to));
  }

  received(received: Received): void {
    this.lifetime.enter(() => this.handler.received(received));
  }

  disconnected(peer: NodeId): void {
    this.lifetime.enter(() => this.handler.disconnected(peer, 'the connection was closed'));
  }

  connectionChanged(peer: NodeId, connected: boolean): void {
    const state = connected
      ? { connected, error: null, protocol: this.protocols.newest }
      : { connected, error: 'the connection was closed', protocol: null };
    this.lifetime.enter(() => this.handler.peerState(peer, state));
  }

  private get port(): Port {
    return this.open.port;
  }

  private get handler(): TransportHandler {
    return this.open.handler;
  }

  private get open(): { readonly port: Port; readonly handler: TransportHandler } {
    if (this.opened === null) throw new Error('the transport does not listen yet');
    return this.opened;
  }
}
