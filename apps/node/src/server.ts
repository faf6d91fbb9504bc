import type { Server } from '@quorate/embed';
import { startServer } from './start-server.js';

/**
 * Creates the REST and WebSocket server of a node, on `HTTP_HOST` and `HTTP_SERVER_PORT`. It is a separate Nest application,
 * so the guards and the HTTP framework of an application that embeds the node do not apply.
 */
export function serve(): Server {
  return { start: startServer };
}
