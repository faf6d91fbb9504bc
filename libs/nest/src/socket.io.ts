// This is a separate entry point, so that `quorate/nest` loads without socket.io.

import { inspect } from 'node:util';
import type { INestApplicationContext } from '@nestjs/common';
import { IoAdapter } from '@nestjs/platform-socket.io';
import { type AdapterOptions, createAdapter } from '@quorate/socket.io';
import type { Server, ServerOptions } from 'socket.io';
import { Host } from './hosts/host.js';

export interface QuorateIoAdapterOptions extends AdapterOptions {
  /** The prefix of the topic's keys, for a token that is scoped to it. */
  readonly prefix?: string | undefined;
}

/** Lets the gateways of all replicas share their rooms. Pass it to `app.useWebSocketAdapter`. */
export class QuorateIoAdapter extends IoAdapter {
  readonly #host: Host;
  readonly #options: QuorateIoAdapterOptions;
  readonly #topics = new Set<string>();

  constructor(app: INestApplicationContext, options: QuorateIoAdapterOptions = {}) {
    super(app);
    this.#host = app.get(Host);
    this.#options = options;
  }

  override createIOServer(port: number, serverOptions?: ServerOptions): Server {
    const { db, logger, clientUsers } = this.#host;
    const {
      prefix,
      topic = 'socket.io',
      onError = (error) => logger.warn(`The adapter for socket.io reports: ${inspect(error)}`),
      ...others
    } = this.#options;
    const adapter = createAdapter(prefix ? db.withPrefix(prefix) : db, {
      ...others,
      onError,
      topic: this.#newTopic(topic, port, serverOptions?.path),
    });
    const server = super.createIOServer(port, { adapter, ...serverOptions } as ServerOptions);
    clientUsers.add({
      disconnect: () => server.engine.close(),
      close: () => closeAdapters(server),
    });
    return server;
  }

  /**
   * Gateways with another path or port have their own server, which needs its own topic. The path is preferred as its name,
   * because replicas on one machine have different ports.
   */
  #newTopic(base: string, port: number, path = ''): string {
    const byPath = base + path.replaceAll('/', ':');
    const name = this.#topics.has(byPath) ? `${byPath}@${port}` : byPath;
    this.#topics.add(name);
    return name;
  }
}

/** `server.close` would also wait for all connections of the application's HTTP server. */
async function closeAdapters(server: Server): Promise<void> {
  await Promise.all([...server._nsps.values()].map(async ({ adapter }) => adapter.close()));
}
