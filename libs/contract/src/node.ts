import { z } from 'zod';
import type { Access } from './access.js';
import { type ErrorBody, Leader } from './error.js';
import { Fault } from './faults.js';
import type { MetricsSample, PastMetrics } from './metrics.js';
import { Index, Term } from './numbers.js';
import type { Resume } from './requests.js';
import { TraceBatch } from './trace.js';

export const Role = z.enum(['follower', 'pre-candidate', 'candidate', 'leader']);
export type Role = z.infer<typeof Role>;

export const Member = z.object({
  id: z.string(),
  /** Peer address, `host:port`. */
  address: z.string(),
  role: z.enum(['voter', 'learner']),
  url: z.string().nullable(),
  /** Random id of the member's volume. Missing in old recordings. */
  incarnation: z.string().optional(),
});
export type Member = z.infer<typeof Member>;

/** Progress of a snapshot transfer: the follower has `receivedBytes` of `bytes`. */
export const SnapshotTransfer = z.object({
  index: Index,
  receivedBytes: z.number().int(),
  bytes: z.number().int(),
});
export type SnapshotTransfer = z.infer<typeof SnapshotTransfer>;

export const Progress = z.object({
  id: z.string(),
  state: z.enum(['probe', 'replicate', 'snapshot']),
  match: Index,
  next: Index,
  inflight: z.number().int(),
  snapshot: SnapshotTransfer.nullable(),
  lastContactMs: z.number().nullable(),
});
export type Progress = z.infer<typeof Progress>;

export const Connection = z.object({
  id: z.string(),
  connected: z.boolean(),
  error: z.string().nullable(),
  /** The negotiated version of the peer protocol; null while there is no connection. */
  protocol: z.number().int().nullable(),
});
export type Connection = z.infer<typeof Connection>;

/** A process that runs on a copy of a member's volume. This node refuses it, because the member could vote twice. */
export const RefusedCopy = z.object({
  id: z.string(),
  /** Peer address that the process reports, `host:port`. */
  address: z.string(),
  /** Peer address of the member itself. */
  original: z.string(),
});
export type RefusedCopy = z.infer<typeof RefusedCopy>;

/** The members that set the quota. */
export const QuotaCause = z.object({
  /** `configured`: they have the smallest quota. `heap`: their heaps have no more room, and no majority runs without them. */
  kind: z.enum(['configured', 'heap']),
  members: z.array(z.string()),
});
export type QuotaCause = z.infer<typeof QuotaCause>;

/** How full the store is. A write that would take it above the limit gets 507. */
export const QuotaStatus = z.object({
  /** Keys, values, TTLs, leases, locks and kept results, each with its overhead. */
  usedBytes: z.number().int(),
  /** null while there is no limit, for example while the cluster feature `quota` is disabled. */
  limitBytes: z.number().int().nullable(),
  /** Missing without a limit, and in old recordings. */
  cause: QuotaCause.optional(),
  /** The members that last reported too little free heap for the limit. Missing in old recordings. */
  shortMembers: z.array(z.string()).optional(),
});
export type QuotaStatus = z.infer<typeof QuotaStatus>;

/** The tokens of another member, compared with those of this node: the tokens, and their roles, names and scopes. */
export const TokenCheck = z.object({
  id: z.string(),
  /** `none`: it has no tokens file. `unknown`: it has no server, or is not connected to this node. */
  tokens: z.enum(['same', 'different', 'none', 'unknown']),
});
export type TokenCheck = z.infer<typeof TokenCheck>;

/** The state of a node as the node itself sees it: the response of `GET /status`, and part of each status frame. */
export const NodeStatus = z.object({
  id: z.string(),
  /** Random id of this node's volume. Missing in old recordings. */
  incarnation: z.string().optional(),
  /** null for a node without a cluster. */
  clusterId: z.string().nullable(),
  role: Role,
  term: Term,
  votedFor: z.string().nullable(),
  leader: Leader.nullable(),
  firstIndex: Index,
  lastIndex: Index,
  lastTerm: Term,
  commitIndex: Index,
  appliedIndex: Index,
  durableIndex: Index,
  members: z.array(Member),
  /** During joint consensus (thesis §4.3): all members of the old configuration. Otherwise null. */
  outgoing: z.array(Member).nullable(),
  /** Index of the log entry with the configuration `members`. */
  configurationIndex: Index,
  configurationCommitted: z.boolean(),
  leaderContactMs: z.number().nullable(),
  electionInMs: z.number().nullable(),
  /** Replication to each follower. Empty unless this node is the leader. */
  peers: z.array(Progress),
  connections: z.array(Connection),
  /** Copies that have tried to connect to this node in the last ten seconds. */
  copies: z.array(RefusedCopy).default([]),
  /** Members with less than they acknowledged, until they have caught up: this node, and a leader's followers. */
  rolledBack: z.array(z.string()).default([]),
  /** A leader's followers that lack entries which were committed more than a moment ago. Missing in old recordings. */
  lagging: z.array(z.string()).optional(),
  /** A leader's followers that respond to heartbeats, but have stored none of their missing entries for seconds. Missing likewise. */
  stalled: z.array(z.string()).optional(),
  /** Followers that hear the leader, but cannot connect to it: this node, and a leader's followers. Missing likewise. */
  cutOff: z.array(z.string()).optional(),
  /** The target of the current leadership transfer. */
  transferTo: z.string().nullable(),
  /** Range of the random election timeouts, and the interval of heartbeats, in ms. */
  timing: z.object({
    electionMs: z.tuple([z.number(), z.number()]),
    heartbeatMs: z.number(),
  }),
  /** Index of the latest snapshot in this node's store; 0 for none. */
  snapshotIndex: Index,
  /** The snapshot that this node is receiving from the leader. */
  installing: SnapshotTransfer.nullable(),
  /** Number of open client sessions. */
  sessions: z.number().int(),
  /** Faults injected between this node and its peers; null on a node without `QUORATE_CHAOS=on`. */
  faults: z.array(Fault).nullable(),
  /** Whether the cluster has removed this node. It is inactive until it is added again. */
  removed: z.boolean().default(false),
  /** Why the disk accepts no writes; null when it works. */
  storageFault: z.enum(['full', 'failed', 'stalled']).nullable(),
  /** The file system of the volume, about a second ago. Missing without a volume, and in old recordings. */
  disk: z.object({ freeBytes: z.number(), sizeBytes: z.number() }).optional(),
  keys: z.number().int(),
  /** What to do if this node's `RAFT_INITIAL_MEMBERS` differs from the members, or it has `RAFT_SKIP_COMMANDS`. Missing in old recordings. */
  memberAdvice: z.array(z.string()).optional(),
  /** A warning for each certificate of this node that expires soon, or whose changed files it rejects. Missing likewise. */
  certificateWarnings: z.array(z.string()).optional(),
  /** The node cannot use a changed certificate, key or CA file, and keeps its previous certificate. Missing likewise. */
  isCertificateFileInvalid: z.boolean().optional(),
  /** What this node waits for to found its cluster; null if it has a cluster, or no initial members. Missing likewise. */
  awaited: z.string().nullable().optional(),
  /** Why this node is not ready, as `GET /health/ready` says it; null if it is ready. Missing likewise. */
  unreadiness: z.string().nullable().optional(),
  /** One for each other member, a few seconds old. Missing likewise, and on a node without tokens. */
  tokenChecks: z.array(TokenCheck).optional(),
  /** The node cannot use its changed tokens file. It has revoked the tokens that are no longer there, and keeps the others as they were. Missing likewise. */
  isTokensFileInvalid: z.boolean().optional(),
  /** The numbers of the first lines in its tokens file that give no access, because of a slip. Missing likewise. */
  ignoredTokenLines: z.array(z.number().int()).optional(),
  /** `offered` if the node kills or restarts itself on request; otherwise a code for the reason. Missing likewise. */
  processControl: z.string().optional(),
  /** The new features that this node keeps disabled. Only present with `RAFT_HOLD_FEATURES`. */
  heldFeatures: z.array(z.string()).optional(),
  /** The version of Quorate that this node runs. Missing in old recordings. */
  version: z.string().optional(),
  /** Missing in old recordings. */
  quota: QuotaStatus.optional(),
  /**
   * The cluster in which the data began: this one, unless it was restored or recovered. null if that is not known.
   * Missing in old recordings.
   */
  firstClusterId: z.string().nullable().optional(),
});
export type NodeStatus = z.infer<typeof NodeStatus>;

/** A request with this header is served only by a node of the cluster that it names. */
export const clusterHeader = 'quorate-cluster';

/** Response of `GET /members`: the latest configuration in this node's log. */
export const MemberList = NodeStatus.pick({
  members: true,
  outgoing: true,
  configurationIndex: true,
  configurationCommitted: true,
});
export type MemberList = z.infer<typeof MemberList>;

/** Answer of `GET /version`: the versions of Quorate and Node.js. */
export const NodeVersion = z.object({ version: z.string(), nodejs: z.string() });
export type NodeVersion = z.infer<typeof NodeVersion>;

/** Answer of `GET /health/live` and `GET /health/ready`. */
export const Healthy = z.object({ status: z.literal('ok') });
export type Healthy = z.infer<typeof Healthy>;

/** Answer of `POST /election`: the term of the election. The node's events report whether it wins. */
export const ElectionStarted = z.object({ term: Term });
export type ElectionStarted = z.infer<typeof ElectionStarted>;

/** Response of `POST /process/kill` and `POST /process/restart`. The node acts after it has sent this. */
export const ProcessAccepted = z.object({ accepted: z.boolean() });
export type ProcessAccepted = z.infer<typeof ProcessAccepted>;

/** An event of a node. `seq` increases by one with each event, so a client can detect missing events. */
export const NodeEvent = z.looseObject({
  seq: z.number().int(),
  /** Milliseconds of the node's monotonic clock. */
  at: z.number(),
  /** Wall clock, milliseconds since 1970. */
  time: z.number(),
  type: z.string(),
  /** Description of the event in one sentence. */
  text: z.string(),
});
export type NodeEvent = z.infer<typeof NodeEvent>;

/**
 * Makes times of different nodes on one machine comparable: `at + origin` is the time of the machine's
 * monotonic clock in milliseconds.
 */
export const NodeClock = z.object({
  /** Id of the machine and its current boot. Times with different ids are not comparable. */
  machine: z.string(),
  origin: z.number(),
});
export type NodeClock = z.infer<typeof NodeClock>;

/** The whole status, sent at most 20 times per second. A slow client may miss frames. */
export const StatusFrame = z.object({
  /** Id of one run of the process. `seq` of events restarts with each run. */
  run: z.string(),
  frame: z.number().int(),
  /** Milliseconds of the node's monotonic clock. */
  at: z.number(),
  /** Wall clock at the same moment, milliseconds since 1970. */
  time: z.number(),
  clock: NodeClock,
  status: NodeStatus,
});
export type StatusFrame = z.infer<typeof StatusFrame>;

/** Events in order, without gaps except for the `dropped` events that the node had already discarded, before or between them. */
export const EventBatch = z.object({
  run: z.string(),
  dropped: z.number().int(),
  events: z.array(NodeEvent),
});
export type EventBatch = z.infer<typeof EventBatch>;

/** Keys with the subscribed prefix that have changed since the previous message of this type. */
export const KeysChanged = z.object({
  /** The client now knows all changes up to this log index. */
  index: Index,
  /** The latest change of each key, the newest last; null when too many keys have changed. */
  changes: z
    .array(
      z.object({
        key: z.string(),
        index: Index,
        /** Size of the value; null when the key was removed. */
        bytes: z.number().int().nullable(),
      }),
    )
    .nullable(),
});
export type KeysChanged = z.infer<typeof KeysChanged>;

/** The events of a node's socket.io connection (path `/socket.io`). */
export interface NodeToClient {
  /** Sent on connection and on each change, until `resume`. */
  role: (change: { node: string; role: Role }) => void;
  /** Like `role`. A term arrives before the roles that the node takes in it. */
  term: (change: { node: string; term: number }) => void;
  /** Like `role`, but changes are coalesced. The latest always arrives. */
  'commit-index': (change: { node: string; commitIndex: number }) => void;
  status: (frame: StatusFrame) => void;
  events: (batch: EventBatch) => void;
  /** Sent once per second. */
  metrics: (sample: MetricsSample) => void;
  /** Sent once, if `resume` asks for it. */
  'past-metrics': (past: PastMetrics) => void;
  trace: (batch: TraceBatch) => void;
  keys: (changed: KeysChanged) => void;
  /** Sent by a node with tokens: after `resume`, and when its tokens have changed. */
  access: (access: Access) => void;
  /** Why a message, or the connection, was rejected. The node then disconnects, unless the code is `outside-limits`. */
  refused: (refusal: { event: string; error: ErrorBody }) => void;
}
export interface ClientToNode {
  /** Starts the stream of status, events and metrics, in place of `role`, `term` and `commit-index`. */
  resume: (resume: Resume) => void;
  /** Starts or stops the trace. Tracing slows the node down, so request it only when needed. */
  trace: (on: boolean) => void;
  /** Subscribes to changes of keys with this prefix, at most four messages per second; null to stop. */
  keys: (prefix: string | null) => void;
}
