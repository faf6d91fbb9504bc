import type { CoreStatus } from '../core/status.js';
import type { LeaderHint } from '../errors.js';
import type { RefusedCopy } from '../cluster/peer-addresses.js';
import type { PeerConnection } from '../cluster/peers.js';
import type { SessionsStatus } from '../replica/sessions/session-event.js';

/** The state of a node at one time. */
export interface RaftStatus extends Omit<CoreStatus, 'leader'> {
  readonly incarnation: string;
  /** null while the node belongs to no cluster. */
  readonly clusterId: string | null;
  /** The cluster in which the data began: this one, unless it was restored or recovered. null if that is not known. */
  readonly firstClusterId?: string | null;
  /**
   * Why a node with a list of initial members is in no cluster yet, and what to do about it. null when it is in one, or
   * has no list.
   */
  readonly awaited: string | null;
  /** The address at which peers reach this node, `host:port`. */
  readonly address: string;
  readonly leader: LeaderHint | null;
  readonly appliedIndex: number;
  readonly sessions: SessionsStatus;
  readonly connections: readonly PeerConnection[];
  /** Processes that run on copies of members' volumes and have recently tried to connect to this node. */
  readonly copies: readonly RefusedCopy[];
}
