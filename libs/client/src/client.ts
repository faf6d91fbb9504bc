import {
  type BatchOperation,
  KeyCount,
  KeyList,
  type MemberChange,
  MemberList,
  NodeStatus,
  PrefixRemoved,
  type Removed,
  Written,
} from '@quorate/contract';
import { must, QuorateError } from './error.js';
import { type Download, wholeBody } from './http/download.js';
import type { Endpoint, HttpRequest, Schema } from './http/endpoint.js';
import type { Query } from './http/urls.js';
import { Entry } from './keys/entry.js';
import {
  conditionOf,
  KeyCall,
  type KeyResults,
  type KeySender,
  readQuery,
  targetOf,
} from './keys/key-call.js';
import { checkKey, checkValue, encodeValue, jsonOf } from './keys/values.js';
import { type MemberStatus, memberStatuses, statusOf } from './member-statuses.js';
import type { CallOptions, ReadOptions, WriteOptions } from './options.js';
import type { CallTerms, Effect } from './routing/call.js';
import type { Nodes } from './routing/nodes.js';
import { callAlone, type Router } from './routing/router.js';

/** The longest delay of a timer. */
const maxTimeoutMs = 2 ** 31 - 1;
/** The short forms, which change something although they are sent with GET. */
const changingPaths = /^\/(set|remove|join)\b/;

/** The whole store as a file, with the last log entry that it covers. */
export interface Backup extends Pick<Download, 'body'> {
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
}

/** Reads and changes a cluster. Every call ends within its time limit, with a result or a `QuorateError`. */
export class Client {
  #isClosed = false;

  constructor(
    private readonly nodes: Nodes,
    private readonly router: Router,
    private readonly keys: KeySender,
    private readonly timeoutMs = 15_000,
  ) {}

  /** The value as text; null if there is no such key. */
  async get(key: string, options?: ReadOptions): Promise<string | null> {
    return (await this.getEntry(key, options))?.text() ?? null;
  }

  /** The parsed value; undefined if there is no such key, because null is a value of JSON. */
  async getJson(key: string, options?: ReadOptions): Promise<unknown> {
    return (await this.getEntry(key, options))?.json();
  }

  /** null if there is no such key. */
  async getBytes(key: string, options?: ReadOptions): Promise<Uint8Array<ArrayBuffer> | null> {
    return (await this.getEntry(key, options))?.bytes() ?? null;
  }

  /** The value with its index and version; null if there is no such key. */
  async getEntry(key: string, options: ReadOptions = {}): Promise<Entry | null> {
    const found = await this.#perform({ type: 'get', key }, options, readQuery(options));
    return found && new Entry(key, found);
  }

  /** Resolves when the write is committed. */
  async set(key: string, value: string | Uint8Array, options: WriteOptions = {}): Promise<Written> {
    checkValue(value);
    return this.#perform(
      { type: 'set', key, ...encodeValue(value), ...conditionOf(options) },
      options,
    );
  }

  async setJson(key: string, value: unknown, options?: WriteOptions): Promise<Written> {
    return this.set(key, jsonOf(value), options);
  }

  /** Succeeds even if there is no such key. */
  async remove(key: string, options: WriteOptions = {}): Promise<Removed> {
    return this.#perform({ type: 'remove', key, ...conditionOf(options) }, options);
  }

  /** The keys with a prefix, in the order of their bytes. Each page is a read of its own, with its own time limit. */
  async *list(prefix = '', options: ReadOptions = {}): AsyncGenerator<Entry, void> {
    checkKey(prefix, 'prefix');
    let after: string | undefined;
    do {
      const query = { prefix, after, limit: 1000, ...readQuery(options) };
      const { items, next } = await this.request({ path: '/kv', query }, KeyList, options);
      for (const item of items) yield new Entry(item.key, item);
      after = next ?? undefined;
    } while (after !== undefined);
  }

  async count(prefix = '', options: ReadOptions = {}): Promise<number> {
    checkKey(prefix, 'prefix');
    const query = { prefix, count: true, ...readQuery(options) };
    return (await this.request({ path: '/kv', query }, KeyCount, options)).keys;
  }

  /** Removes the keys with a prefix, 1000 at a time. The empty prefix needs `all`, because it is often a mistake. */
  async removePrefix(
    prefix: string,
    options: CallOptions & { readonly all?: boolean | undefined } = {},
  ): Promise<{ removed: number }> {
    checkKey(prefix, 'prefix');
    must(
      prefix !== '' || options.all === true,
      'The prefix is empty. To remove all keys, pass { all: true }.',
    );
    const query = prefix === '' ? { all: true } : { prefix };
    let removed = 0;
    try {
      for (;;) {
        const step = await this.request(
          { method: 'DELETE', path: '/kv', query },
          PrefixRemoved,
          options,
        );
        removed += step.removed;
        if (!step.more) return { removed };
      }
    } catch (cause) {
      if (removed === 0) throw cause;
      const { code, retryable, status, url } = cause as QuorateError;
      const message = `At least ${removed} keys were removed before the error '${code}'. Repeat the call for the rest.`;
      throw new QuorateError(code, message, { outcome: 'unknown', retryable, status, url, cause });
    }
  }

  /** What the first given node that answers knows about itself. */
  async status(options: CallOptions = {}): Promise<NodeStatus> {
    return statusOf(this.router, 'first', this.#terms(options));
  }

  members(options?: CallOptions): Promise<MemberList> {
    return this.request({ path: '/members' }, MemberList, options);
  }

  /** What each member knows about itself. */
  async memberStatuses(options: CallOptions = {}): Promise<MemberStatus[]> {
    return memberStatuses(this.nodes, this.router, this.#terms(options));
  }

  /** Makes all changes or none. With `expectedIndex`, only if that is still the `configurationIndex`. */
  changeMembers(
    changes: readonly MemberChange[],
    options: CallOptions & { readonly expectedIndex?: number | undefined } = {},
  ): Promise<Written> {
    const json = { changes, expectedIndex: options.expectedIndex };
    return this.request({ method: 'POST', path: '/members/changes', json }, Written, options);
  }

  /** Without `to`, the voter with the most up-to-date log becomes the leader. Returns the old leader's status. */
  transferLeadership(to?: string, options?: CallOptions): Promise<NodeStatus> {
    const request = { method: 'POST', path: '/leadership/transfer', query: { to } } as const;
    return this.request(request, NodeStatus, options);
  }

  /**
   * Everything that was acknowledged before the call, or with `local` what one node has. `timeoutMs` limits only
   * silence, so a large backup may take any time.
   */
  async backup(
    options: CallOptions & { readonly consistency?: 'linearizable' | 'local' | undefined } = {},
  ): Promise<Backup> {
    // A proxy that compresses the file would drop its length.
    const headers = { 'accept-encoding': 'identity' };
    const request = { path: '/backup', query: { ...readQuery(options) }, headers };
    const terms = this.#terms(options);
    return this.#call(request, terms, async (node, signal) => {
      const response = await node.send(request, signal);
      return {
        index: node.numberIn(response, 'quorate-index'),
        term: node.numberIn(response, 'quorate-term'),
        bytes: node.numberIn(response, 'content-length'),
        body: wholeBody(node.url, response, terms.timeoutMs, terms.signal),
      };
    });
  }

  /** Calls any other route that answers with JSON. A change is sent again only if it was surely not applied. */
  async request<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions = {}): Promise<T> {
    return this.#call(request, this.#terms(options), (node, signal) =>
      node.json(request, schema, signal),
    );
  }

  /** Like `request`, for an answer of any kind and size. `timeoutMs` limits only silence. */
  async download(request: HttpRequest, options: CallOptions = {}): Promise<Download> {
    const terms = this.#terms(options);
    return this.#call(request, terms, async (node, signal) => {
      const response = await node.send(request, signal);
      const outcome = effectOf(request) === 'read' ? 'not-applied' : 'unknown';
      const body = wholeBody(node.url, response, terms.timeoutMs, terms.signal, outcome);
      return { headers: response.headers, body };
    });
  }

  /** Refuses new calls, waits for the batches in flight, and closes the client's sessions. Never rejects. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.keys.close();
  }

  #perform<Operation extends BatchOperation>(
    operation: Operation,
    options: CallOptions,
    query?: Query,
  ): Promise<KeyResults[Operation['type']]> {
    checkKey(operation.key);
    const call = new KeyCall(operation, query, this.#terms(options));
    this.keys.send(call);
    // Each sender checks a result with the schema for the type of its operation.
    return call.result as Promise<KeyResults[Operation['type']]>;
  }

  #call<T>(
    request: HttpRequest,
    terms: CallTerms,
    send: (node: Endpoint, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    must(request.path.startsWith('/'), 'The path must begin with a slash.');
    const way = { target: targetOf(request.query), effect: effectOf(request) };
    return callAlone(this.router, way, terms, send);
  }

  #terms({ timeoutMs = this.timeoutMs, signal }: CallOptions): CallTerms {
    if (this.#isClosed) throw new QuorateError('closed', 'The client is closed. Connect again.');
    must(timeoutMs > 0, 'timeoutMs must be a number of milliseconds above 0.');
    return { timeoutMs: Math.min(timeoutMs, maxTimeoutMs), signal };
  }
}

function effectOf({ method = 'GET', path }: HttpRequest): Effect {
  return method === 'GET' && !changingPaths.test(path) ? 'read' : 'write';
}
