import type { Message } from '../core/message.js';
import type { NodeId } from '../core/entry.js';
import type { TransportCounters } from './counters.js';
import type { Direction, FaultEvent } from './faults/fault.js';
import type { LocalIdentity, HelloTarget } from './hello-parts.js';
import type { PeerDirectory } from './peer-directory.js';

/** A peer that this node sends requests to. */
export interface PeerAddress {
  readonly id: NodeId;
  /** `host:port` */
  readonly address: string;
  /** A node with this id but another incarnation rejects the connection. */
  readonly incarnation: string;
}

export function samePeer(one: PeerAddress, other: PeerAddress | undefined): boolean {
  return one.address === other?.address && one.incarnation === other.incarnation;
}

/** A received message and its sender. */
export interface Received {
  readonly from: NodeId;
  readonly incarnation: string;
  /** The sender's cluster. A node without a cluster joins the first one whose leader sends it entries. */
  readonly clusterId: string;
  /** The protocol version of the connection. */
  readonly protocol: number;
  readonly message: Message;
  /** The id that the sender gave the message for tracing; absent if it does not trace messages. */
  readonly traceId?: number | undefined;
}

/** A sent or received message that was lost at this node. */
export interface LostMessage {
  readonly peer: NodeId;
  readonly direction: Direction;
  readonly message: Message;
  readonly traceId: number | undefined;
  /** A description for the operator. */
  readonly reason: string;
}

/** The connection for requests from this node to a peer. */
export interface PeerState {
  /** Whether both lanes are open. */
  readonly connected: boolean;
  /** Why it is not connected; if it is connected, why messages are dropped. */
  readonly error: string | null;
  /** The protocol version of the connection; null while it is not connected. */
  readonly protocol: number | null;
}

/** Called by the transport. No method may throw. */
export interface TransportHandler {
  /** Called at every handshake, because a node may join a cluster at any time. */
  identity(): LocalIdentity;
  /**
   * Finds peers that have moved, and rejects copies of members. If absent, the addresses from `setPeers` are
   * used. The node also learns the features of its peers from `answered`: without that call, no new one is enabled.
   */
  readonly directory?: PeerDirectory;
  /** A message was received. Messages of one lane are received in the order in which they were sent. */
  received(received: Received): void;
  /** The connection with this peer's requests closed: the peer may have failed. */
  disconnected(peer: NodeId, reason: string): void;
  /**
   * A connection from `remote` was rejected, or closed before the other side had identified itself, or was the
   * bulk lane of a connected peer and closed because of invalid bytes or silence.
   */
  refused(remote: string, reason: string): void;
  /** The state has changed. */
  peerState(peer: NodeId, state: PeerState): void;
  /** The lookup of a peer's host name has taken a second, and is still in progress. */
  slowLookup?(host: string): void;
  /** A message was lost at this node. A transport may leave out this call. */
  lost?(lost: LostMessage): void;
  /** A dialer has identified itself. It is accepted or rejected after this call. `to` is null for a probe. */
  greeted?(from: LocalIdentity, to: HelloTarget | null): void;
  /** Called when an injected fault begins or ends. */
  fault?(event: FaultEvent): void;
}

/**
 * Carries messages between nodes. It may lose or delay messages, but must not change them. It must keep the
 * order of messages with entries, and of those with proposals. It must not deliver a message twice: a
 * repeated proposal would be appended twice. The tests in `@quorate/raft/testing` check an implementation.
 * A message's `entries` need not be an array, so serialize `[...entries]`. An identity must arrive with all its fields, also unknown ones.
 *
 * A handshake rejects a dialer without a cluster, a node of another cluster, and an unexpected id or incarnation. Both nodes report
 * the reason: "ID belongs to no cluster", or one that names both values. A transport must call `greeted` even then, because that keeps
 * a node that has lost its volume from bootstrapping. A peer's newer connection replaces its older one, without `disconnected`.
 */
export interface Transport {
  /** Present if the transport counts. The values never decrease. */
  readonly counters?: Readonly<TransportCounters> | undefined;

  /**
   * Only a transport that reaches no peer has this. The node calls it before it loads its state.
   * `hold` is the reason why an empty volume bootstraps no cluster, or null.
   * @throws if the volume needs peers
   * @internal
   */
  readonly checkAlone?:
    | ((volume: { readonly members: readonly PeerAddress[]; readonly hold: string | null }) => void)
    | undefined;

  /**
   * Starts to listen. Resolves with the address at which peers reach this node, `host:port`.
   * @throws RaftError `invalid-argument` with the address, if it cannot listen there
   */
  listen(handler: TransportHandler): Promise<string>;

  /**
   * Keeps a connection to each of these peers, and closes the connections to others. Call it after `listen`.
   */
  setPeers(peers: readonly PeerAddress[]): void;

  /**
   * Sends the message, or drops it if there is no connection or the send buffer is full. Never throws or
   * waits, and delivers nothing before it returns. A response uses the connection that the peer has opened.
   * @param traceId a counter below 2^47 that is sent with the message
   */
  send(to: NodeId, message: Message, traceId?: number): void;

  /**
   * Asks which node responds at an address, for example before it is added as a member. Settles within 3
   * seconds, plus the time for the first lookup of a host name.
   * @throws RaftError `peer-unreachable` with the address; `peer-mismatch` if no compatible node responds; `invalid-argument`
   *   if the address is not `host:port`; `stopped`
   */
  probe(address: string): Promise<LocalIdentity>;

  /** Closes all connections. Resolves when the address is free again. Calls no handler any more. */
  close(): Promise<void>;
}
