import { z } from 'zod';
import { NodeStatus } from './node.js';

/** `paused`: stopped by SIGSTOP. For `exited`, see `exitCode` and `exitSignal`. */
export const ProcessState = z.enum(['starting', 'running', 'paused', 'stopping', 'exited']);
export type ProcessState = z.infer<typeof ProcessState>;

/** A node process on the supervisor's machine. */
export const NodeProcess = z.object({
  id: z.string(),
  state: ProcessState,
  pid: z.number().int().nullable(),
  /** HTTP address of the node. */
  url: z.string(),
  httpPort: z.number().int(),
  raftPort: z.number().int(),
  /** Time of the last start, in milliseconds since 1970. */
  startedAt: z.number().nullable(),
  restarts: z.number().int(),
  exitCode: z.number().int().nullable(),
  exitSignal: z.string().nullable(),
  /** The last lines of output, oldest first. */
  log: z.array(z.string()),
  /** Present while the node is removed from its cluster. The next start of the supervisor does not run it. */
  removed: z.literal(true).optional(),
  /** The cluster whose data its volume holds; null for an empty volume. Missing if unknown. */
  clusterId: z.string().nullable().optional(),
  /** Time of the last wipe since the supervisor started, in milliseconds since 1970. */
  wipedAt: z.number().optional(),
});
export type NodeProcess = z.infer<typeof NodeProcess>;

/** The HTTP address of a node, without a path. */
export const NodeAddress = z.object({ id: z.string(), url: z.string() });
export type NodeAddress = z.infer<typeof NodeAddress>;

/**
 * The progress of a recovery from a permanent loss of quorum. `POST /api/recovery` begins one, and responds when it is
 * `done`. Until then, no node can be started, wiped, added or deleted.
 * - `comparing`: the nodes stop, and their logs are compared. No volume has changed yet.
 * - `rebuilding`: the plan is stored. The other volumes move to `keptIn`, and that of `survivor` becomes a new cluster.
 * - `done`: the survivor starts, and the other members join it.
 */
export const Recovery = z.union([
  z.object({ step: z.literal('comparing') }),
  z.object({
    step: z.enum(['rebuilding', 'done']),
    survivor: z.string(),
    keptIn: z.string(),
    /** The members that have yet to join the survivor, each as soon as it runs. Missing if none. */
    rejoining: z.array(z.string()).optional(),
    /** Why this step has failed, and what to do. */
    problem: z.string().optional(),
  }),
]);
export type Recovery = z.infer<typeof Recovery>;

/** The members of a cluster, as one node has reported them. */
export const ReportedConfiguration = NodeStatus.pick({
  clusterId: true,
  members: true,
  outgoing: true,
  configurationIndex: true,
});
export type ReportedConfiguration = z.infer<typeof ReportedConfiguration>;

/**
 * All node processes. `DELETE /api/nodes/{id}` deletes a stopped node and its data, and responds
 * with the remaining ones. It is rejected for a node that is, or may be, a member.
 */
export const ProcessList = z.object({
  processes: z.array(NodeProcess),
  /** With `--connect`: the nodes that the supervisor proxies. Such a supervisor cannot start a node. */
  elsewhere: z.array(NodeAddress).optional(),
  /** Members of a local cluster that were started by hand. The supervisor proxies them too. Missing if there are none. */
  joined: z.array(NodeAddress).optional(),
  /**
   * The configuration that the local nodes reported last, even if all are down now. Missing if it
   * is unknown, or if no member has that cluster's data any more.
   */
  configuration: ReportedConfiguration.optional(),
  /** The latest recovery since the supervisor started. */
  recovery: Recovery.optional(),
});
export type ProcessList = z.infer<typeof ProcessList>;

/** The list after each recent state change, oldest first and without output. `time` is in milliseconds since 1970. */
export const PastProcesses = z.array(z.object({ time: z.number(), list: ProcessList }));
export type PastProcesses = z.infer<typeof PastProcesses>;

/**
 * `POST /api/nodes/{id}/{action}`: answers with the state of the process after the action. `start` and
 * `restart` answer once the node accepts requests. `wipe` deletes the data of a stopped node, and is rejected for any other.
 */
export const ProcessAction = z.enum([
  'start',
  'stop',
  'kill',
  'pause',
  'resume',
  'restart',
  'wipe',
]);
export type ProcessAction = z.infer<typeof ProcessAction>;

/** `POST /api/nodes`: starts a node without a cluster. `/join` at any member adds it to that cluster. */
export const AddNode = z.strictObject({ id: z.string().optional() });
export type AddNode = z.infer<typeof AddNode>;

/** `GET /api/nodes/{id}/log?lines=`: the last lines of output, oldest first. Default 200 lines. */
export const NodeLog = z.object({
  lines: z.array(z.string()),
  /** Number of earlier lines since the supervisor started, including those that it has discarded. */
  earlier: z.number().int(),
});
export type NodeLog = z.infer<typeof NodeLog>;

/** Number of lines that the supervisor keeps for each node. */
export const maxLogLines = 2000;

/** Answer of `GET /api/supervisor`. */
export const SupervisorInfo = z.object({
  pid: z.number().int(),
  version: z.string(),
  /** Wall clock, milliseconds since 1970. */
  startedAt: z.number(),
  /** Wall clock when a socket sent this, milliseconds since 1970. Missing over HTTP. */
  time: z.number().optional(),
  /** Directory of the volumes and `cluster.json`. */
  dataDir: z.string(),
  /** Maximum number of nodes. */
  maxNodes: z.number().int(),
  /**
   * Pages of these origins can send requests to the nodes directly. Every page can use `/nodes/{id}/…` at the supervisor,
   * which passes requests and WebSockets on. Missing in the playground, whose simulated supervisor has no proxy.
   */
  origins: z.array(z.string()).optional(),
});
export type SupervisorInfo = z.infer<typeof SupervisorInfo>;

/** The events of the supervisor's socket.io connection. */
export interface SupervisorToClient {
  /** The whole list, on connection and after each change. */
  processes: (list: ProcessList) => void;
  /** Sent once, before the first list. */
  supervisor: (info: SupervisorInfo) => void;
  /** Sent once, before the first list. */
  'past-processes': (past: PastProcesses) => void;
}

/** Carries a page's token to the supervisor. A reverse proxy in between may need `Authorization` for its own password. */
export const pageTokenHeader = 'quorate-token';

/** Carries the secret of the login link to the supervisor. */
export const loginHeader = 'quorate-login';

/**
 * Followed by the secret, a WebSocket subprotocol: the only header that a browser lets a page set
 * for a socket. Offer another subprotocol first, because a server has to confirm one.
 */
export const loginProtocol = 'quorate-login.';

/** Followed by the path of the dashboard's folder, the key of the secret in `localStorage`. */
export const loginStorageKey = 'quorate.login:';

/**
 * Marks a `HEAD /nodes/{id}/…` that only asks whether the node is up. If it is not, the supervisor answers 204 with this
 * header instead of 502, because a browser logs each error status in its console.
 */
export const probeHeader = 'quorate-probe';

/**
 * Shows that a request comes from a script of the server's own page. Links, images and forms cannot set a header, and a
 * script of another origin needs a CORS preflight, which never allows this header.
 */
export const ownPageHeader = 'quorate-page';
