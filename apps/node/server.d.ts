import type { RunningServer, ServeOptions, Server } from '@quorate/embed';
import type { RaftNode } from '@quorate/raft';

export type { RunningServer, ServeOptions, Server } from '@quorate/embed';

/**
 * Creates the REST and WebSocket server of a node. Pass the result as the `server` option of
 * `embed` or `RaftModule`. The server listens on `HTTP_HOST` (default 127.0.0.1) and
 * `HTTP_SERVER_PORT` (default 8000). It is separate from your application's HTTP server, so your
 * guards and your HTTP framework do not apply to it.
 *
 * With a custom state machine, it serves what `serveNode` describes.
 */
export declare function serve(): Server;

/**
 * Gives an open node with your own state machine the server for the dashboard, the command line,
 * health checks and metrics. It serves status, membership, leadership transfers, the stream, the
 * log and backups, but no keys. So a reader's token sees all commands and the whole state.
 *
 * The server closes when the node does. The member announces the attributes `quorateKind` and,
 * while the server listens, `quorateUrl`. If the transport is from `fromEnvironment`, the server
 * also reloads its changed certificate files, and warns before they expire.
 *
 * The node has loaded its snapshot before this server exists, so give a large state a startup
 * probe. With `RaftModule`, `/health/live` also responds during that time.
 *
 * The dashboard cannot kill or restart such a node. Fault injection needs `RaftModule`.
 * @throws StartError, which says what to change. The node keeps running.
 * @example
 * ```ts
 * const node = await RaftNode.open({ ...fromEnvironment(), stateMachine });
 * await serveNode(node);
 * ```
 */
export declare function serveNode(
  node: RaftNode<unknown>,
  options?: ServeOptions,
): Promise<RunningServer>;
