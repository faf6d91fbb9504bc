import { messageOf } from '../any-error.js';
import type { Member } from '../core/configuration.js';
import type { NodeId } from '../core/entry.js';
import { isResponse, type Message } from '../core/message.js';
import type { LocalIdentity } from '../transport/hello-parts.js';
import type { PeerAddress, PeerState, Transport } from '../transport/transport.js';
import { whyTooOld, type WithFeatures } from '../replica/features.js';
import type { Tapping } from '../driver/observability/tap.js';
import type { AddressBook } from './address-book.js';
import type { Reply } from './bootstrap/rule.js';

/** The connection that carries this node's requests to a peer. */
export interface PeerConnection extends PeerState {
  readonly id: NodeId;
}

export type AnnouncedFeatures = Pick<LocalIdentity, 'features' | 'holdFeatures'>;

const unconnected: PeerState = { connected: false, error: null, protocol: null };

/** The connections that carry this node's requests: one to each other member. */
export class Peers {
  private members: readonly Member[] = [];
  private readonly peers = new Map<NodeId, { address: PeerAddress; connection: PeerConnection }>();
  private cluster: WithFeatures = {};
  /** What each peer has announced on its latest connection. */
  private readonly programs = new Map<NodeId, AnnouncedFeatures>();
  /** The peers whose programs lack a feature of the cluster, with the explanation. */
  private readonly tooOld = new Map<NodeId, string>();

  constructor(
    private readonly self: NodeId,
    private readonly transport: Transport,
    private readonly book: AddressBook,
    private readonly tapping: Pick<Tapping, 'sent'>,
  ) {}

  configure(members: readonly Member[], cluster: WithFeatures): void {
    this.cluster = cluster;
    this.members = members;
    this.book.configure(members);
    this.dial();
    this.markOutdatedPeers();
  }

  /** A peer has accepted a connection from this node. */
  answered(peer: LocalIdentity): void {
    this.programs.set(peer.nodeId, peer);
    this.markOutdatedPeers();
  }

  /** undefined while the peer is not connected. */
  announcedFeatures(id: NodeId): AnnouncedFeatures | undefined {
    return this.isConnected(id) ? this.programs.get(id) : undefined;
  }

  /** Connects to the current addresses of all members. Keeps the connections that already lead there. */
  dial(): void {
    const before = new Map(this.peers);
    this.peers.clear();
    for (const { id, address: recorded, incarnation } of this.members) {
      if (id === this.self) continue;
      const address = this.book.addressOf(id) ?? recorded;
      const known = before.get(id);
      // Another address or another volume needs a new connection.
      const same = known?.address.address === address && known.address.incarnation === incarnation;
      const connection = same ? known.connection : { id, ...unconnected };
      this.peers.set(id, { address: { id, address, incarnation }, connection });
    }
    this.transport.setPeers([...this.peers.values()].map(({ address }) => address));
  }

  /**
   * Sends a message, or drops it if there is no connection. A peer that is too old gets no requests, so it counts as down.
   * It gets responses: it may be a leader that is about to overwrite the uncommitted entry that enables a feature.
   */
  send(to: NodeId, message: Message): void {
    if (this.tooOld.has(to) && !isResponse(message)) return;
    this.transport.send(to, message, this.tapping.sent(to, message));
  }

  /** Asks which node responds at an address. Never rejects. */
  async probe(address: string): Promise<Reply> {
    try {
      return { identity: await this.transport.probe(address) };
    } catch (error) {
      return { error: messageOf(error) };
    }
  }

  /** Stores the new state of a connection. Returns its previous state. undefined if the peer is not a member. */
  update(connection: PeerConnection): PeerConnection | undefined {
    const { id } = connection;
    const peer = this.peers.get(id);
    if (peer === undefined) return undefined;
    // The transport may have reached the peer at another address than `dial` has passed to it.
    const address = this.book.addressOf(id) ?? peer.address.address;
    this.peers.set(id, { address: { ...peer.address, address }, connection });
    return peer.connection;
  }

  isConnected(id: NodeId): boolean {
    return this.peers.get(id)?.connection.connected === true;
  }

  connected(): readonly PeerAddress[] {
    return [...this.peers.values()].flatMap((peer) =>
      peer.connection.connected ? peer.address : [],
    );
  }

  list(): readonly PeerConnection[] {
    return [...this.peers.values()].map(({ connection }) => {
      const error = connection.connected ? this.tooOld.get(connection.id) : undefined;
      return error === undefined ? connection : { ...connection, ...unconnected, error };
    });
  }

  private markOutdatedPeers(): void {
    this.tooOld.clear();
    for (const [id, program] of this.programs) {
      const reason = whyTooOld(id, program, this.cluster);
      if (!this.peers.has(id)) this.programs.delete(id);
      else if (reason !== null) this.tooOld.set(id, reason);
    }
  }
}
