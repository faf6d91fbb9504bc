import { onAbort } from '../routing/on-abort.js';
import { FailedAfterSending } from './network-error.js';
import type { WholeResponse, Outgoing, Transport } from './transport.js';

/** Version 1 of the interface of undici, which the `fetch` of Node.js sends its requests through. */
interface Dispatcher {
  /** A mock compares the body, and so needs it whole. */
  readonly isMockActive?: boolean;
  dispatch(
    request: Pick<Outgoing, 'method' | 'headers'> & {
      origin: string;
      path: string;
      body: Outgoing['body'] | BodyForOneAttempt;
      maxRedirections: 0;
    },
    handler: {
      onConnect(abort: () => void): void;
      onHeaders(status: number, namesAndValues: Buffer[]): boolean;
      onData(chunk: Buffer): boolean;
      onComplete(): void;
      onError(error: Error): void;
    },
  ): unknown;
}

/** Node.js sets it when it loads `fetch`, and `setGlobalDispatcher` replaces it. */
const globalDispatcher = Symbol.for('undici.globalDispatcher.1');
const globals: typeof globalThis & { [globalDispatcher]?: Dispatcher } = globalThis;
/** `fetch` sends these. Some firewalls refuse a request without a user agent. */
const usualHeaders = {
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
  'cache-control': 'no-cache',
};
const decoder = new TextDecoder();

let lastSeen: { readonly fetch: unknown; readonly isOfNode: boolean } | undefined;

/**
 * Most of the time of `fetch` goes into its streams and objects. In Node.js, a request goes directly to the dispatcher
 * that `fetch` would use, so it has the same connections, proxy, authorities and errors. Any other `fetch` is called:
 * that of another runtime, a mock, or one that a tracer has wrapped.
 */
export const ownTransport: Transport = (url, request) => {
  if (lastSeen?.fetch !== fetch) {
    lastSeen = { fetch, isOfNode: Function.prototype.toString.call(fetch).includes('deps/undici') };
  }
  const dispatcher = lastSeen.isOfNode ? globals[globalDispatcher] : undefined;
  return dispatcher === undefined ? fetch(url, request) : dispatch(dispatcher, url, request);
};

function dispatch(dispatcher: Dispatcher, url: string, request: Outgoing): Promise<WholeResponse> {
  const { method, headers, body, signal } = request;
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const { origin, pathname, search } = new URL(url);
    const answer = new WholeAnswer();
    let cancel: (() => void) | undefined;
    const stopListening = onAbort(signal, () => {
      reject(signal.reason as Error);
      cancel?.();
    });
    const write = method === 'GET' || dispatcher.isMockActive ? null : new BodyForOneAttempt(body);
    dispatcher.dispatch(
      {
        origin,
        path: pathname + search,
        method,
        headers: { ...usualHeaders, ...headers, ...write?.headers },
        body: write ?? body,
        maxRedirections: 0,
      },
      {
        // Nothing has been sent yet, so a request that was aborted while it waited is never applied.
        onConnect(given) {
          cancel = given;
          if (signal.aborted) cancel();
        },
        onHeaders(status, namesAndValues) {
          answer.status = status;
          answer.namesAndValues = namesAndValues;
          return true;
        },
        onData(chunk) {
          answer.chunks.push(chunk);
          return true;
        },
        onComplete() {
          stopListening();
          resolve(answer);
        },
        onError(cause) {
          stopListening();
          reject(new (write?.isSent ? FailedAfterSending : TypeError)('fetch failed', { cause }));
        },
      },
    );
  });
}

/**
 * Keeps a dispatcher such as `RetryAgent` from sending a write twice. Only the client knows whether that is safe. `fetch`
 * would not prevent it for a write without a body.
 */
class BodyForOneAttempt {
  isSent = false;

  constructor(private readonly content: Outgoing['body']) {}

  /** With a length of 0, HTTP/2 would not read the body. */
  get headers(): Outgoing['headers'] {
    const bytes = Buffer.byteLength(this.content ?? '');
    return bytes === 0 ? {} : { 'content-length': String(bytes) };
  }

  *[Symbol.iterator](): Generator<string | Uint8Array> {
    if (this.isSent) throw new Error('the global dispatcher has tried to repeat a write');
    this.isSent = true;
    if (this.content !== null) yield this.content;
  }
}

class WholeAnswer implements WholeResponse {
  status = 0;
  namesAndValues: readonly Buffer[] = [];
  readonly chunks: Buffer[] = [];
  readonly headers = { get: (name: string) => this.#header(name) };

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  async text(): Promise<string> {
    return decoder.decode(await this.#bytes());
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return new Uint8Array(await this.#bytes()).buffer;
  }

  /** A node never compresses an answer, but a proxy may. */
  #bytes(): Uint8Array | Promise<ArrayBuffer> {
    const bytes = Buffer.concat(this.chunks);
    if (bytes.length === 0 && Number(this.#header('content-length')) > 0) {
      throw new Error('the global dispatcher has dropped the body');
    }
    const coding = this.#header('content-encoding')?.toLowerCase();
    if (bytes.length === 0 || (coding !== 'gzip' && coding !== 'deflate')) return bytes;
    const plain = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(coding));
    return new Response(plain).arrayBuffer();
  }

  /** @param name in lower case */
  #header(name: string): string | null {
    const position = this.namesAndValues.findIndex(
      (one, i) =>
        i % 2 === 0 && one.length === name.length && one.toString().toLowerCase() === name,
    );
    return position === -1 ? null : String(this.namesAndValues[position + 1]);
  }
}
