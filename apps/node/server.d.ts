import type { Server } from '@quorate/embed';

export type { RunningServer, Server } from '@quorate/embed';

/**
 * Creates the REST and WebSocket server for an embedded node. Pass the result as the `server` option. The server listens on
 * `HTTP_HOST` (default 127.0.0.1) and `HTTP_SERVER_PORT` (default 8000). It is separate from your application's HTTP server,
 * so your guards and your HTTP framework do not apply to it.
 */
export declare function serve(): Server;
