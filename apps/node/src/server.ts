// The entry `quorate/server`. ../server.d.ts documents it.
import type { RunningServer, ServeOptions, Server } from '@quorate/embed';
import { attachServer } from '@quorate/embed/internals';
import type { RaftNode } from '@quorate/raft';
import { startServer } from './start-server.js';

export function serve(...ignored: never[]): Server {
  // An ignored tokens file would leave the server open.
  if (ignored.length > 0) {
    throw new TypeError(
      'serve takes no options. Pass variables beside it: { server: serve(), variables }.',
    );
  }
  return { start: startServer };
}

export function serveNode(
  node: RaftNode<unknown>,
  options: ServeOptions = {},
): Promise<RunningServer> {
  return attachServer(node, serve(), options);
}
