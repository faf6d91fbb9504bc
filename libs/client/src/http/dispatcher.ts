/** The interface of undici through which the `fetch` of Node.js sends its requests. */
export interface Dispatcher {
  readonly isMockActive?: boolean;
  dispatch(request: object, handler: object): unknown;
}

/** Node.js sets them when it loads `fetch`, and `setGlobalDispatcher` replaces them. They differ in the form of a handler. */
const versionOne = Symbol.for('undici.globalDispatcher.1');
const versionTwo = Symbol.for('undici.globalDispatcher.2');
/** Since undici 8, this class adapts an `Agent` to version 1, which allows only HTTP/1.1. */
const wrapperName = 'Dispatcher1Wrapper';
const globals: typeof globalThis & { [versionOne]?: Dispatcher; [versionTwo]?: Dispatcher } =
  globalThis;
let lastSeen: { readonly fetch: unknown; readonly isOfNode: boolean } | undefined;

/** undefined for any other `fetch`: that of another runtime, a mock, or one that a tracer has wrapped. */
function dispatcherOfFetch(): Dispatcher | undefined {
  if (lastSeen?.fetch !== fetch) {
    lastSeen = { fetch, isOfNode: Function.prototype.toString.call(fetch).includes('deps/undici') };
  }
  return lastSeen.isOfNode ? globals[versionOne] : undefined;
}

/** The dispatcher of `fetch` in version 1, if it only connects. null if a proxy, mock or interceptor must see each request. */
export function plainDispatcher(): Dispatcher | null {
  const dispatcher = dispatcherOfFetch();
  if (dispatcher === undefined || !isPlain(globals[versionTwo] ?? dispatcher)) return null;
  return dispatcher.constructor.name === wrapperName || isPlain(dispatcher) ? dispatcher : null;
}

/**
 * The dispatcher that keeps the `fetch` of Node.js 26 on HTTP/1.1. Over HTTP/2, an aborted request leaves its connection
 * open, so each retry would use the connection that has become silent.
 */
export function withoutHttp2(): Dispatcher | undefined {
  const dispatcher = plainDispatcher();
  return dispatcher?.constructor.name === wrapperName ? dispatcher : undefined;
}

function isPlain(agent: Dispatcher): boolean {
  const { name, prototype } = agent.constructor as { name: string; prototype: Dispatcher };
  return name === 'Agent' && agent.dispatch === prototype.dispatch;
}

interface Write {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array> | null;
}

/**
 * Stands between `fetch` and a dispatcher that may repeat requests. Only the client knows whether a write can be repeated.
 * `RetryAgent` would even send it again without its body, and so store an empty value.
 */
export class OneAttempt implements Dispatcher {
  isSent = false;

  static ifNeeded(): OneAttempt | undefined {
    const dispatcher = dispatcherOfFetch();
    // A mock compares the body, and so needs it whole.
    if (dispatcher === undefined || dispatcher.isMockActive === true) return undefined;
    return plainDispatcher() === null ? new OneAttempt() : undefined;
  }

  dispatch(request: Write, handler: object): unknown {
    const dispatcher = ('onConnect' in handler ? null : globals[versionTwo]) ?? globals[versionOne];
    // With a length of 0, HTTP/2 would not read the body.
    const headers = Object.fromEntries(
      Object.entries(request.headers).filter((one) => one.join() !== 'content-length,0'),
    );
    const body = { [Symbol.asyncIterator]: () => this.#once(request.body) };
    return dispatcher?.dispatch({ ...request, headers, body }, handler);
  }

  async *#once(body: Write['body']): AsyncGenerator<Uint8Array> {
    if (this.isSent) throw new Error('the global dispatcher has tried to resend a write');
    this.isSent = true;
    if (body !== null) yield* body;
  }
}
