import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Server, ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';

const requestStarts = 'http.server.request.start';

/** The requests that an HTTP server has not responded to yet. */
export class OpenRequests {
  readonly #responses = new Set<ServerResponse>();
  #drained: (() => void) | null = null;
  #port: number | undefined;

  constructor(private readonly server: Server) {
    server.prependListener('request', (_request, response) => this.#add(response));
    server.once('listening', () => {
      const { address, port } = server.address() as AddressInfo;
      this.#port = port;
      if (['127.0.0.1', '::1'].includes(address)) subscribe(requestStarts, this.#addIfOnSamePort);
    });
  }

  /** Accepts no more connections, ends each connection after its response, and resolves when no request is open. */
  async drain(): Promise<void> {
    if (this.server.listening) this.server.close();
    for (const response of this.#responses) response.shouldKeepAlive = false;
    await new Promise<void>((resolve) => {
      this.#drained = resolve;
      if (this.#responses.size === 0) resolve();
    });
    unsubscribe(requestStarts, this.#addIfOnSamePort);
  }

  /** On `localhost`, Fastify opens a second server, and does not expose it. A hook would miss requests in Nest's middleware. */
  readonly #addIfOnSamePort = (message: unknown): void => {
    const { socket, response } = message as { socket: Socket; response: ServerResponse };
    if (socket.localPort === this.#port) this.#add(response);
  };

  #add(response: ServerResponse): void {
    if (this.#responses.has(response)) return;
    this.#responses.add(response);
    if (this.#drained !== null) response.shouldKeepAlive = false;
    response.once('close', () => {
      this.#responses.delete(response);
      if (this.#responses.size === 0) this.#drained?.();
    });
  }
}
