import type { Server } from '@quorate/embed';

export type { RunningServer, Server } from '@quorate/embed';

/**
 * REST and the gateway of an embedded node, on `HTTP_HOST` (default 127.0.0.1) and `HTTP_SERVER_PORT` (default 8000). Pass it
 * as the option `server`. The guards and the HTTP framework of the application do not apply to it.
 */
export declare function serve(): Server;
