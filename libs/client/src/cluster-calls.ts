import { type MemberChange, MemberList, NodeStatus, Written } from '@quorate/contract';
import { checkOptions } from './arguments/check-options.js';
import { checkRequest } from './arguments/check-request.js';
import { closedError, must, needsServer } from './error.js';
import { type Download, wholeBody } from './http/download.js';
import type { Endpoint, HttpRequest, Schema } from './http/endpoint.js';
import { readQuery, targetOf } from './keys/key-call.js';
import { type MemberStatus, memberStatuses, statusOf } from './member-statuses.js';
import type { CallOptions, ChangeMembersOptions } from './options.js';
import { type CallTerms, type Effect, maxTimeoutMs } from './routing/call.js';
import type { KnownNode } from './routing/known-node.js';
import type { Nodes } from './routing/nodes.js';
import { callAlone, type Router } from './routing/router.js';
import type { Scope } from './scope/scope.js';

/** The short forms, which change something although they are sent with GET. */
const changingPaths = /^\/(set|remove|join)\b/;

/** The whole store as a file, with the last log entry that it covers. */
export interface Backup extends Pick<Download, 'body'> {
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
}

/** The calls of a `Client` that concern the whole cluster, whatever its prefix, and the way to make a single request. */
export abstract class ClusterCalls {
  constructor(
    protected readonly nodes: Nodes,
    protected readonly router: Router,
    protected readonly timeoutMs: number,
    protected readonly scope: Scope,
  ) {}

  /** What the first given node that answers knows about itself. */
  async status(options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('status', options);
    return statusOf(this.router, 'first', this.terms(options));
  }

  async members(options: CallOptions = {}): Promise<MemberList> {
    checkOptions('members', options);
    return this.json({ path: '/members' }, MemberList, options);
  }

  /** What each member knows about itself. */
  async memberStatuses(options: CallOptions = {}): Promise<MemberStatus[]> {
    checkOptions('memberStatuses', options);
    return memberStatuses(this.nodes, this.router, this.terms(options));
  }

  /** Makes all changes or none. With `expectedIndex`, only if that is still the `configurationIndex`. */
  async changeMembers(
    changes: readonly MemberChange[],
    options: ChangeMembersOptions = {},
  ): Promise<Written> {
    checkOptions('changeMembers', options);
    must(Array.isArray(changes), 'The changes must be a list.');
    const json = { changes, expectedIndex: options.expectedIndex };
    return this.json({ method: 'POST', path: '/members/changes', json }, Written, options);
  }

  /** Without `to`, the voter with the most up-to-date log becomes the leader. Returns the old leader's status. */
  async transferLeadership(to?: string, options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('transferLeadership', options);
    must(typeof (to ?? '') === 'string', 'The new leader must be named by its id.');
    const request = { method: 'POST', path: '/leadership/transfer', query: { to } } as const;
    return this.json(request, NodeStatus, options);
  }

  /**
   * Downloads a backup with every write that was acknowledged before the call, or with `local` what one node has.
   * `timeoutMs` limits each wait for more bytes, not the whole download. So a large backup may take any time.
   */
  async backup(
    options: CallOptions & { readonly consistency?: 'linearizable' | 'local' | undefined } = {},
  ): Promise<Backup> {
    checkOptions('backup', options);
    // A proxy that compresses the file would drop its length.
    const headers = { 'accept-encoding': 'identity' };
    const request = { path: '/backup', query: { ...readQuery(options) }, headers };
    return this.#download(request, options, (response, node) => ({
      index: node.numberIn(response, 'quorate-index'),
      term: node.numberIn(response, 'quorate-term'),
      // A proxy may drop `content-length`, but older nodes send only that.
      bytes: node.numberIn(
        response,
        response.headers.has('quorate-bytes') ? 'quorate-bytes' : 'content-length',
      ),
    }));
  }

  /** Calls any other route that answers with JSON. A change is sent again only if it was surely not applied. */
  async request<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions = {}): Promise<T> {
    checkOptions('request', options, { isRead: effectOf({ ...request }) === 'read' });
    if (!this.nodes.isRemote) throw needsServer('request()');
    checkRequest(request);
    must(
      typeof (schema as Partial<Schema<T>> | undefined)?.safeParse === 'function',
      'The second argument must be the schema of the answer, such as a zod schema.',
    );
    // With `fetch`, because the method, the headers and the body can be all that it accepts.
    return this.call(request, this.terms(options), async (node, signal) =>
      node.read(await node.send(request, signal), schema),
    );
  }

  /**
   * Like `request`, for an answer of any kind and size. `timeoutMs` limits each wait for more bytes, not the whole
   * answer.
   */
  async download(request: HttpRequest, options: CallOptions = {}): Promise<Download> {
    checkOptions('download', options, { isRead: effectOf({ ...request }) === 'read' });
    if (!this.nodes.isRemote) throw needsServer('download()');
    checkRequest(request);
    return this.#download(request, options, ({ headers }) => ({ headers }));
  }

  protected json<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions): Promise<T> {
    return this.call(request, this.terms(options), (node, signal) =>
      node.json(request, schema, signal),
    );
  }

  #download<Head>(
    request: HttpRequest,
    options: CallOptions,
    headOf: (response: Response, node: Endpoint) => Head,
  ): Promise<Head & Pick<Download, 'body'>> {
    // A healthy node is silent while it takes a snapshot, and a second request would wait for another one.
    const terms = { ...this.terms(options), waitMs: maxTimeoutMs };
    const outcome = effectOf(request) === 'read' ? 'not-applied' : 'unknown';
    return this.call(request, terms, async (node, signal) => {
      const response = await node.send(request, signal);
      const head = headOf(response, node);
      return {
        ...head,
        body: wholeBody(node.url, response, terms.timeoutMs, terms.signal, outcome),
      };
    });
  }

  protected call<T>(
    request: HttpRequest,
    terms: CallTerms,
    send: (node: KnownNode, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const way = { target: targetOf(request.query), effect: effectOf(request) };
    return callAlone(this.router, way, terms, send);
  }

  protected terms({ timeoutMs = this.timeoutMs, signal }: CallOptions): CallTerms {
    if (this.scope.isClosed) throw closedError();
    must(timeoutMs > 0, 'timeoutMs must be a number of milliseconds above 0.');
    return { timeoutMs: Math.min(timeoutMs, maxTimeoutMs), signal };
  }
}

function effectOf({ method = 'GET', path }: HttpRequest): Effect {
  return method === 'GET' && !changingPaths.test(path) ? 'read' : 'write';
}
