import type { Acknowledged } from '../core/acknowledgements.js';
import type { Message } from '../core/message.js';
import type { NodeId } from '../core/entry.js';
import type { TransportCounters } from './counters.js';
import type { Direction, FaultEvent } from './faults/fault.js';
import type { PeerDirectory } from './peer-directory.js';

/** The identity that a node sends when a connection opens. */
export interface LocalIdentity {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  /** null while the node belongs to no cluster. */
  readonly clusterId: string | null;
  readonly attributes: Readonly<Record<string, string>>;
  /** The address at which peers reach the node, `host:port`. Missing from nodes of older versions. */
  readonly address?: string;
  /**
   * A random id of this start of the node. It tells apart two processes that run on copies of the same data.
   * Missing from nodes of older versions.
   */
  readonly run?: string;
  /** Only present while the node knows no members. Missing from nodes of older versions. */
  readonly founding?: FoundingClaim;
  /** What the other members have stored, as far as the node has seen it. Missing from nodes of older versions. */
  readonly acknowledged?: readonly Acknowledged[];
  /** Whether the node has less than it acknowledged. Missing from nodes of older versions. */
  readonly isRolledBack?: boolean;
  /** Whether the node knows a leader of its cluster. Missing from nodes of older versions. */
  readonly hasLeader?: boolean;
  /** See `RaftExtensions.features`. Missing if the node has none. */
  readonly features?: readonly string[];
}

/** A member in the list with which nodes found a cluster. */
export interface InitialMember {
  readonly id: NodeId;
  /** `host:port` of its peer port. */
  readonly address: string;
}

/** What other nodes must know about a node with an empty log before they found a cluster with it. */
export interface FoundingClaim {
  /** The list that this node was started with, in its order; empty if it has none. */
  readonly initialMembers: readonly InitialMember[];
  /**
   * The id of a cluster that knows this node's id with other data, and has contacted it; null if there is
   * none.
   */
  readonly contactedBy: string | null;
  /** Present if the node has the data of a backup: the id of that backup, and the index at which the node has it. */
  readonly restored?: { readonly backup: string; readonly index: number };
}

/** The node that a dialer expects. */
export interface HelloTarget {
  readonly nodeId: NodeId;
  readonly incarnation: string;
}

/** A peer that this node sends requests to. */
export interface PeerAddress {
  readonly id: NodeId;
  /** `host:port` */
  readonly address: string;
  /** A node with this id but another incarnation refuses the connection. */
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
   * Finds peers that have moved, and refuses copies of members. If absent, the addresses from `setPeers` are
   * used. The node also learns the features of its peers from `answered`: without that call, no new one is switched on.
   */
  readonly directory?: PeerDirectory;
  /** A message was received. Messages of one lane are received in the order in which they were sent. */
  received(received: Received): void;
  /** The connection with this peer's requests closed: the peer may have failed. */
  disconnected(peer: NodeId, reason: string): void;
  /**
   * A connection from `remote` was refused, or closed before the other side had identified itself, or was the
   * bulk lane of a connected peer and closed because of invalid bytes.
   */
  refused(remote: string, reason: string): void;
  /** The state has changed. */
  peerState(peer: NodeId, state: PeerState): void;
  /** The lookup of a peer's host name has taken a second, and is still in progress. */
  slowLookup?(host: string): void;
  /** A message was lost at this node. A transport may leave out this call. */
  lost?(lost: LostMessage): void;
  /** A dialer has identified itself. It is accepted or refused after this call. `to` is null for a probe. */
  greeted?(from: LocalIdentity, to: HelloTarget | null): void;
  /** Called when an injected fault begins or ends. */
  fault?(event: FaultEvent): void;
}

/**
 * Carries messages between nodes. It may lose or delay messages, but must not change them. It must keep the
 * order of messages with entries, and of those with proposals. It must not deliver a message twice: a
 * repeated proposal would be appended twice. The tests in `@quorate/raft/testing` check an implementation.
 */
export interface Transport {
  /** Present if the transport counts. The values never decrease. */
  readonly counters?: Readonly<TransportCounters> | undefined;

  /**
   * Starts to listen. Resolves with the address at which peers reach this node, `host:port`.
   * @throws RaftError `invalid-argument` if it cannot listen there
   */
  listen(handler: TransportHandler): Promise<string>;

  /**
   * Keeps a connection to each of these peers, and closes the connections to others. Call it after `listen`.
   */
  setPeers(peers: readonly PeerAddress[]): void;

  /**
   * Sends the message, or drops it if there is no connection or the send buffer is full. Never throws or
   * waits.
   * @param traceId a counter below 2^47 that is sent with the message
   */
  send(to: NodeId, message: Message, traceId?: number): void;

  /**
   * Asks which node answers at an address, for example before it is added as a member. Settles within 3
   * seconds, plus the time for the first lookup of a host name.
   * @throws RaftError `peer-unreachable`; `peer-mismatch` if no compatible node answers; `invalid-argument`
   *   if the address is not `host:port`; `stopped`
   */
  probe(address: string): Promise<LocalIdentity>;

  /** Closes all connections. Resolves when the address is free again. Calls no handler any more. */
  close(): Promise<void>;
}
