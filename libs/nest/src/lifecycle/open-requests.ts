import type { Server, ServerResponse } from 'node:http';

/** The requests that an HTTP server has not answered yet. */
export class OpenRequests {
  readonly #responses = new Set<ServerResponse>();
  #drained: (() => void) | null = null;

  constructor(private readonly server: Server) {
    server.prependListener('request', (_request, response) => {
      this.#responses.add(response);
      if (this.#drained !== null) response.shouldKeepAlive = false;
      response.once('close', () => {
        this.#responses.delete(response);
        if (this.#responses.size === 0) this.#drained?.();
      });
    });
  }

  /** Accepts no more connections, ends each one after its answer, and resolves when no request is open. */
  drain(): Promise<void> {
    if (this.server.listening) this.server.close();
    for (const response of this.#responses) response.shouldKeepAlive = false;
    return new Promise((resolve) => {
      this.#drained = resolve;
      if (this.#responses.size === 0) resolve();
    });
  }
}
