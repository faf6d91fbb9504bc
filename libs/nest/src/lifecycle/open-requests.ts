import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Server, ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';

const requestStarts = 'http.server.request.start';
const localhost = ['127.0.0.1', '::1'];

/** The requests that an HTTP server has not responded to yet. */
export class OpenRequests {
  readonly #responses = new Set<ServerResponse>();
  #drained: (() => void) | null = null;
  /** The address of `localhost` on which the server itself does not listen. */
  #other: { address?: string | undefined; port?: number } = {};

  constructor(private readonly server: Server) {
    server.prependListener('request', (_request, response) => this.#add(response));
    server.once('listening', () => {
      const { address, port } = server.address() as AddressInfo;
      this.#other = { address: localhost.find((each) => each !== address), port };
      if (localhost.includes(address)) subscribe(requestStarts, this.#addIfToOtherAddress);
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
    unsubscribe(requestStarts, this.#addIfToOtherAddress);
  }

  /** On `localhost`, Fastify opens a second server, and does not expose it. A hook would miss requests in Nest's middleware. */
  readonly #addIfToOtherAddress = (message: unknown): void => {
    const { socket, response } = message as { socket: Socket; response: ServerResponse };
    const { address, port } = this.#other;
    if (socket.localAddress === address && socket.localPort === port) this.#add(response);
  };

  #add(response: ServerResponse): void {
    this.#responses.add(response);
    if (this.#drained !== null) response.shouldKeepAlive = false;
    response.once('close', () => {
      this.#responses.delete(response);
      if (this.#responses.size === 0) this.#drained?.();
    });
  }
}
