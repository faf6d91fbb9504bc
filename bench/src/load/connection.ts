import { Agent, request } from 'node:http';
import type { KeyedRequest } from '../clusters/cluster.js';

/** An HTTP client with one connection of its own, which stays open between requests. */
export class Connection {
  private readonly agent = new Agent({ keepAlive: true, maxSockets: 1 });

  /** Returns whether the answer reports success. Failed connections and late answers count as failures. */
  send(
    origin: string,
    { method, path, body, contentType }: KeyedRequest,
    key: string,
    timeoutMs: number,
  ): Promise<boolean> {
    return new Promise((resolve) => {
      const headers = contentType === null ? {} : { 'content-type': contentType };
      const sent = request(`${origin}${path(key)}`, { method, headers, agent: this.agent });
      const timer = setTimeout(() => sent.destroy(), timeoutMs);
      sent.on('response', (response) => {
        response.on('end', () =>
          resolve(response.statusCode !== undefined && response.statusCode < 300),
        );
        response.resume();
      });
      sent.on('error', () => resolve(false));
      sent.on('close', () => {
        clearTimeout(timer);
        resolve(false);
      });
      sent.end(body(key) ?? undefined);
    });
  }

  close(): void {
    this.agent.destroy();
  }
}
