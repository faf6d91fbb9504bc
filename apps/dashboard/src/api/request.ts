import { type Client, type HttpRequest, QuorateError, type Schema } from '@quorate/client';
import { pageTokenHeader } from '@quorate/contract';
import { backend } from './backend.js';
import type * as ClientModule from './client.js';
import { RequestFailure } from './failure.js';
import type { Address } from './node-stream.js';
import { nodeToken } from './node-token.js';

const defaultTimeoutMs = 10_000;
/** The time of a simulation may be paused. It ends its requests itself. */
const simulatedTimeoutMs = 3_600_000;

let loaded: typeof ClientModule | null = null;

/** The first request calls this, unless the page has done so before. */
export async function loadClient(): Promise<typeof ClientModule> {
  loaded = await import('./client.js');
  return loaded;
}

export interface ApiCall {
  /** The server's name for error messages, for example `n1`. */
  readonly serverName: string;
  readonly method: 'GET' | 'PUT' | 'POST' | 'DELETE';
  readonly url: string;
  readonly body?: string | Uint8Array<ArrayBuffer> | null;
  readonly headers?: Readonly<Record<string, string>>;
  /** Timeout, ms. Default: 10,000. */
  readonly timeoutMs?: number;
}

export function callAt(
  server: Address,
  method: ApiCall['method'],
  path: string,
  json?: object,
): ApiCall {
  const content = json && {
    body: JSON.stringify(json),
    headers: { 'content-type': 'application/json' },
  };
  return { serverName: server.id, method, url: server.url + path, ...content };
}

/** A successful answer that has arrived completely. */
export interface CompleteResponse {
  readonly headers: Headers;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/**
 * Sends one request and settles in a bounded time.
 * @throws {RequestFailure} on every answer that is no success, and when none came
 */
export function request(call: ApiCall): Promise<CompleteResponse> {
  return withClient(call, async (client, sent) => {
    const { headers, body } = await client.download(sent);
    // `Response` would replace the stream's error by one of its own.
    const chunks: BlobPart[] = [];
    await body.pipeTo(
      new WritableStream({ write: (chunk: Uint8Array) => void chunks.push(chunk.slice()) }),
    );
    return { headers, bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
  });
}

/**
 * Sends one request and reads its answer.
 * @throws {RequestFailure} also when the answer is not of this shape
 */
export function requestJson<T>(call: ApiCall, schema: Schema<T>): Promise<T> {
  return withClient(call, (client, sent) => client.request(sent, schema));
}

/**
 * Makes a call of the client at one node.
 * @throws {RequestFailure}
 */
export function withNode<T>(
  { id, url }: Address,
  call: (client: Client) => Promise<T>,
): Promise<T> {
  return withClient({ serverName: id, method: 'GET', url }, call, new URL(url, location.href).href);
}

/** The user's token and the page's backend, for a client of this address. */
export function clientOptions(url: string) {
  const token = nodeToken.value;
  const toSupervisor = ['api/', 'nodes/'].some((folder) =>
    url.startsWith(new URL(folder, location.href).href),
  );
  return {
    token: toSupervisor ? null : token,
    fetch(target: string, init: RequestInit): Promise<Response> {
      const headers = Object.fromEntries(new Headers(init.headers));
      if (toSupervisor && token !== null) headers[pageTokenHeader] = token;
      return backend().fetch(target, { ...init, headers, cache: 'no-store' });
    },
  };
}

/**
 * The page shows what one node does with one request, so its client neither retries nor moves to another node.
 * @param base the URL of the client. Default: the origin of the call.
 */
async function withClient<T>(
  call: ApiCall,
  send: (client: Client, request: HttpRequest) => Promise<T>,
  base?: string,
): Promise<T> {
  const { method, body = null, headers = {} } = call;
  const timeoutMs = backend().isSimulated
    ? simulatedTimeoutMs
    : (call.timeoutMs ?? defaultTimeoutMs);
  const { origin, pathname, search } = new URL(call.url, location.href);
  const token = nodeToken.value;
  const { connectNode } = loaded ?? (await loadClient());
  try {
    const client = connectNode(base ?? origin, { ...clientOptions(origin + pathname), timeoutMs });
    return await send(client, { method, path: pathname + search, headers, body });
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    nodeToken.refused(token, error.code);
    throw failureOf(error, call, origin);
  }
}

/** Gives the client's own errors the codes and names that the page's texts use. */
function failureOf(
  cause: QuorateError,
  { serverName, timeoutMs = defaultTimeoutMs }: ApiCall,
  origin: string,
): RequestFailure {
  const { status, outcome, retryable, leader } = cause;
  const failure = (code: string, message: string, unreached: string | null = null) =>
    new RequestFailure(status, { code, message, outcome, retryable, leader }, { unreached, cause });
  if (status !== null && cause.code !== 'not-a-node') return failure(cause.code, cause.message);
  switch (cause.code) {
    case 'timeout':
      return failure(
        'no-answer',
        `${serverName} did not answer at ${origin} within ${timeoutMs / 1_000} s.`,
        origin,
      );
    case 'unreachable':
      return failure('unreachable', `${serverName} cannot be reached at ${origin}.`, origin);
    case 'not-a-node':
      return status !== null && status >= 300
        ? failure(`http-${status}`, `${serverName} answered with the status ${status}.`)
        : failure(
            'unreadable',
            `${serverName} sent an answer that this page cannot read. It may run another version.`,
          );
    default:
      return failure(cause.code, cause.message);
  }
}
