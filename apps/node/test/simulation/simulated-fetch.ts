import {
  type Connections,
  type End,
  type HttpRequest,
  type HttpResponse,
  UpgradedSocket,
} from './connections.js';
import { currentHost } from './virtual-globals.js';

export type Transport = 'channel' | 'fetch';

const connectTimeoutMs = 10_000;

interface UpgradeHandler {
  onConnect(abort: () => void): void;
  onUpgrade(status: number, headers: unknown, socket: UpgradedSocket): void;
  onError(error: unknown): void;
}

/** Replaces undici's dispatcher of the same name. Each application has its own pool of HTTP/1.1 connections. */
class Agent {
  readonly #idle = new Set<End>();

  constructor(private readonly connections: Connections) {}

  async fetch(url: URL, init: RequestInit): Promise<Response> {
    const { method = 'GET', signal } = init;
    signal?.throwIfAborted();
    const headers = Object.fromEntries(new Headers(init.headers));
    const request = { method, url, headers, body: (init.body ?? null) as HttpRequest['body'] };
    return new Promise((resolve, reject) => {
      let end: End | undefined;
      let stream: ReadableStreamDefaultController<Uint8Array> | undefined;
      const finish = () => signal?.removeEventListener('abort', abort);
      const fail = (error: Error) => {
        finish();
        end?.close();
        stream?.error(error);
        reject(error);
      };
      const abort = () => fail(signal?.reason as Error);
      const receive = (connection: End, { body, ...head }: HttpResponse): void => {
        if (body !== undefined) {
          finish();
          this.#keep(connection);
          return resolve(new Response(body, head));
        }
        connection.onMessage = (bytes) => stream?.enqueue(bytes as Buffer);
        const source = new ReadableStream<Uint8Array>({
          start: (controller) => void (stream = controller),
          cancel: () => connection.close(),
        });
        resolve(new Response(source, head));
      };
      const send = (connection: End): void => {
        if (signal?.aborted === true) return connection.close();
        end = connection;
        end.onMessage = (response) => receive(connection, response as HttpResponse);
        end.onClose = () => fail(failure('UND_ERR_SOCKET'));
        end.send(request);
      };
      signal?.addEventListener('abort', abort);
      this.#connection(url).then(send, (error: unknown) => fail(error as Error));
    });
  }

  /** Only for the upgrade to a WebSocket. */
  dispatch(
    options: { origin: string; path: string; headers: Record<string, string> },
    handler: UpgradeHandler,
  ): void {
    const url = new URL(options.path, options.origin);
    const upgrade = (end: End) => {
      end.onMessage = () => handler.onUpgrade(101, [], new UpgradedSocket(end));
      end.onClose = () => handler.onError(failure('UND_ERR_SOCKET').cause);
      // undici also offers no abort while it connects.
      handler.onConnect(() => {
        end.close();
        handler.onError(failure('UND_ERR_ABORTED').cause);
      });
      const headers = { ...options.headers, upgrade: 'websocket' };
      end.send({ method: 'GET', url, headers, body: null });
    };
    this.#connection(url).then(upgrade, (error: unknown) =>
      handler.onError((error as Error).cause),
    );
  }

  #connection(url: URL): Promise<End> {
    const client = currentHost.getStore()!;
    const node = nodeAt(url);
    for (const end of this.#idle) {
      if (end.host !== client || end.peer.host.id !== node) continue;
      this.#idle.delete(end);
      return Promise.resolve(end);
    }
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(failure('UND_ERR_CONNECT_TIMEOUT')), connectTimeoutMs);
      this.connections.connect(client, node, (end) => {
        clearTimeout(timer);
        if (end === null) reject(failure('ECONNREFUSED'));
        else resolve(end);
      });
    });
  }

  #keep(end: End): void {
    this.#idle.add(end);
    end.onClose = () => this.#idle.delete(end);
  }
}

function failure(code: string): Error {
  return new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code }) });
}

/** An address from the range for documentation (RFC 5737). A host name would make the client look at real DNS lookups. */
export function addressOf(node: string): string {
  return `192.0.2.${node.slice(1)}`;
}

function nodeAt({ hostname }: URL): string {
  return `n${hostname.split('.').at(-1)}`;
}

/** Sends all requests of this process over the simulated connections. */
export function replaceFetch(connections: Connections, transport: Transport): void {
  const agent = new Agent(connections);
  for (const version of [1, 2]) {
    Reflect.set(globalThis, Symbol.for(`undici.globalDispatcher.${version}`), agent);
  }
  const foreign = (url: string, init: RequestInit) => agent.fetch(new URL(url), init);
  // The client opens channels only beside the `fetch` of Node.js, which it recognizes by this text in its source.
  const ofNode = (url: string, init: RequestInit) =>
    foreign(url, { ...init, referrer: 'deps/undici' });
  Reflect.set(globalThis, 'fetch', transport === 'channel' ? ofNode : foreign);
}
