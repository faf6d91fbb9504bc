import { BatchFailure } from '@quorate/contract';
import { QuorateError } from '../error.js';
import type { NodeOptions } from '../options.js';
import { networkError } from './network-error.js';
import { type Query, queryText } from './urls.js';

export interface HttpRequest {
  /** Default GET. */
  readonly method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Begins with a slash. It is appended to the path of the node's URL. */
  readonly path: string;
  readonly query?: Query;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array<ArrayBuffer> | null;
  /** Sent as JSON, instead of `body`. */
  readonly json?: unknown;
}

/** Checks an answer. A zod schema is one. */
export interface Schema<T> {
  safeParse(value: unknown): { success: true; data: T } | { success: false };
}

/** Sends requests to one URL, each of them once. All methods reject only with a `QuorateError`. */
export class Endpoint {
  readonly #options: NodeOptions;

  constructor(
    readonly url: string,
    options: NodeOptions,
  ) {
    this.#options = options;
  }

  /** Resolves with a successful response, whose body the caller must read. */
  async send(request: HttpRequest, signal: AbortSignal): Promise<Response> {
    const { method = 'GET', path, query, json, body = null } = request;
    const { token, fetch: send = fetch } = this.#options;
    const headers = { ...request.headers };
    if (token) headers.authorization = `Bearer ${token}`;
    if (json !== undefined) headers['content-type'] = 'application/json';
    else if (body !== null) headers['content-type'] ??= 'application/octet-stream';
    const response = await this.receive(
      send(this.url + path + queryText(query), {
        method,
        headers,
        body: json === undefined ? body : JSON.stringify(json),
        signal,
        // A node never redirects, and a redirect could turn a write into a GET or lead from https to http.
        redirect: 'manual',
      }),
    );
    if (response.ok) return response;
    const error = await this.#read(response, BatchFailure.shape.error);
    throw this.refusal({ status: response.status, error });
  }

  async json<T>(request: HttpRequest, schema: Schema<T>, signal: AbortSignal): Promise<T> {
    return this.#read(await this.send(request, signal), schema);
  }

  /** Waits for a part of an answer. */
  receive<T>(part: Promise<T>): Promise<T> {
    return part.catch((cause: unknown) => {
      throw networkError(this.url, cause);
    });
  }

  /** The error that this node has answered with. */
  refusal({ status, error }: BatchFailure): QuorateError {
    return new QuorateError(error.code, error.message, { ...error, status, url: this.url });
  }

  /** The error for an answer that no node sends: that of another server, or of a proxy in front of a node. */
  notANode(status: number): QuorateError {
    const { url } = this;
    const isRedirect = status >= 300 && status < 400;
    const advice = isRedirect ? ' It is a redirect: use the URL that it leads to.' : '';
    const message = `The answer from ${url} (status ${status}) is not from a node.${advice}`;
    const retryable = status === 429 || status >= 502;
    return new QuorateError('not-a-node', message, { outcome: 'unknown', retryable, status, url });
  }

  /** Reads a header that each node sends with this kind of answer. */
  numberIn({ headers, status }: Pick<Response, 'headers' | 'status'>, name: string): number {
    const text = headers.get(name) ?? '';
    if (!/^\d+$/.test(text)) throw this.notANode(status);
    return Number(text);
  }

  async #read<T>(response: Response, schema: Schema<T>): Promise<T> {
    const answer = schema.safeParse(parsed(await this.receive(response.text())));
    if (!answer.success) throw this.notANode(response.status);
    return answer.data;
  }
}

/** undefined if the text is not JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
