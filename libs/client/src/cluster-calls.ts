import {
  isSameNode,
  MemberList,
  MembersChanged,
  NodeStatus,
  type Member,
  type MemberChange,
} from '@quorate/contract';
import { checkNames, checkOptions } from './arguments/check-options.js';
import { must, needsServer, QuorateError } from './error.js';
import { wholeBody, type Download } from './http/download.js';
import type { Endpoint, HttpRequest, Schema } from './http/endpoint.js';
import { readQuery } from './keys/key-call.js';
import type { CallOptions, ChangeMembersOptions } from './options.js';
import type { CallTerms } from './routing/call.js';
import type { KnownNode } from './routing/known-node.js';
import type { Nodes } from './routing/nodes.js';
import { callAlone, nodeRouter, type Router } from './routing/router.js';
import type { Scope } from './scope/scope.js';
import { effectOf, type ScopedCalls } from './scope/scoped-calls.js';
import { maxTimeoutMs } from './time/pause.js';

const requestFields: readonly (keyof HttpRequest)[] = [
  'method',
  'path',
  'query',
  'headers',
  'body',
  'json',
];

/** A silent member must not delay the report on the others for long. */
const memberTimeoutMs = 3000;

/** A backup file of the whole store, with the last log entry that it covers. */
export interface Backup extends Pick<Download, 'body'> {
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
}

/**
 * The calls of a `Client` that concern the whole cluster, whatever its prefix, and the methods that send a single
 * request.
 */
export abstract class ClusterCalls {
  constructor(
    protected readonly nodes: Nodes,
    protected readonly router: Router,
    /** The default timeout of a call. */
    readonly timeoutMs: number,
    protected readonly scope: Scope,
    protected readonly calls: ScopedCalls,
  ) {}

  /**
   * The status of one node, as that node sees it. Of the nodes whose URLs you gave to the client, uses the first that
   * responds.
   */
  async status(options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('status', options);
    return statusOf(this.router, 'first', this.calls.terms(options));
  }

  async members(options: CallOptions = {}): Promise<MemberList> {
    checkOptions('members', options);
    return this.calls.json({ path: '/members' }, MemberList, options);
  }

  /** The status of each member, as that member reports it. */
  async memberStatuses(options: CallOptions = {}): Promise<MemberStatus[]> {
    checkOptions('memberStatuses', options);
    return memberStatuses(this.nodes, this.router, this.calls.terms(options));
  }

  /** Applies the membership changes atomically. With `expectedIndex`, only if that is still the `configurationIndex`. */
  async changeMembers(
    changes: readonly MemberChange[],
    options: ChangeMembersOptions = {},
  ): Promise<MembersChanged> {
    checkOptions('changeMembers', options);
    must(Array.isArray(changes), 'The changes must be a list.');
    const json = { changes, expectedIndex: options.expectedIndex };
    const request = { method: 'POST', path: '/members/changes', json } as const;
    return this.calls.json(request, MembersChanged, options);
  }

  /** Without `to`, the voter with the most up-to-date log becomes the leader. Returns the old leader's status. */
  async transferLeadership(to?: string, options: CallOptions = {}): Promise<NodeStatus> {
    checkOptions('transferLeadership', options);
    must(typeof (to ?? '') === 'string', 'The new leader must be named by its id.');
    const request = { method: 'POST', path: '/leadership/transfer', query: { to } } as const;
    return this.calls.json(request, NodeStatus, options);
  }

  /**
   * Downloads a backup that contains every write that was acknowledged before the call. With `consistency: 'local'`, the backup
   * contains only the data that one node has.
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
      // A proxy may drop `content-length`, but the node in this process sends only that.
      bytes: node.numberIn(
        response,
        response.headers.has('quorate-bytes') ? 'quorate-bytes' : 'content-length',
      ),
    }));
  }

  /**
   * Calls any other route that responds with JSON. A write is retried only if it was definitely not
   * applied. An embedded node's client can only send a GET without headers, and gets `not-found`
   * for a route that only the HTTP server has.
   */
  async request<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions = {}): Promise<T> {
    checkOptions('request', options);
    checkRequest(request);
    must(
      typeof (schema as Partial<Schema<T>> | undefined)?.safeParse === 'function',
      'The second argument must be the schema of the response, such as a zod schema.',
    );
    if (!this.nodes.isRemote) {
      const isPlainRead = effectOf(request) === 'read' && request.headers === undefined;
      if (!isPlainRead) throw needsServer('request() with a write or with headers');
      return this.calls.json(request, schema, options);
    }
    // With `fetch`, because the method, the headers and the body can be all that it accepts.
    return this.calls.request(request, this.calls.terms(options), async (node, signal) =>
      node.read(await node.send(request, signal), schema),
    );
  }

  /**
   * Like `request`, for a response of any kind and size. `timeoutMs` limits each wait for more bytes, not the whole
   * response.
   */
  async download(request: HttpRequest, options: CallOptions = {}): Promise<Download> {
    checkOptions('download', options);
    if (!this.nodes.isRemote) throw needsServer('download()');
    checkRequest(request);
    return this.#download(request, options, ({ headers }) => ({ headers }));
  }

  #download<Head>(
    request: HttpRequest,
    options: CallOptions,
    headOf: (response: Response, node: Endpoint) => Head,
  ): Promise<Head & Pick<Download, 'body'>> {
    // A healthy node is silent while it takes a snapshot, and a second request would wait for another snapshot.
    const terms = { ...this.calls.terms(options), waitMs: maxTimeoutMs };
    const outcome = effectOf(request) === 'read' ? 'not-applied' : 'unknown';
    return this.calls.request(request, terms, async (node, signal) => {
      const response = await node.send(request, signal);
      const head = headOf(response, node);
      return {
        ...head,
        body: wholeBody(node.url, response, terms.timeoutMs, terms.signal, outcome),
      };
    });
  }
}

/** @throws QuorateError `invalid-argument` */
function checkRequest(request: HttpRequest): void {
  const { path, body = null, json } = { ...request };
  must(typeof path === 'string', "A request must be an object such as { path: '/status' }.");
  must(path.startsWith('/'), 'The path must begin with a slash.');
  must(
    body === null || Object.getPrototypeOf(body) !== Object.prototype,
    'The body of a request must be text or bytes. Pass an object as json.',
  );
  must(body === null || json === undefined, 'A request takes json or body, not both.');
  checkNames('a request', request, requestFields);
}

/**
 * A member with the status that it reports itself and the URL at which it has responded, or with
 * the reason why there is none.
 */
export type MemberStatus = { readonly member: Member } & (
  | { readonly status: NodeStatus; readonly url: string }
  | { readonly error: QuorateError }
);

type StatusAtUrl = { readonly status: NodeStatus; readonly url: string };

function statusOf(
  router: Router,
  target: 'freshest' | 'first',
  terms: CallTerms,
  lane = 'status',
): Promise<NodeStatus> {
  return callAlone(router, { target, effect: 'read', lane }, terms, (node, signal) =>
    node.json({ path: '/status' }, NodeStatus, signal),
  );
}

/** Asks each member at a given URL that leads to the member, or else at the URL that the member publishes. */
async function memberStatuses(
  nodes: Nodes,
  router: Router,
  terms: CallTerms,
): Promise<MemberStatus[]> {
  const { members, clusterId } = await statusOf(router, 'freshest', terms);
  // Each node has its own lane, so that a silent node does not delay the others.
  const ask = (node: KnownNode) =>
    statusOf(nodeRouter(node, memberTimeoutMs, router.pacer), 'first', terms, node.url).then(
      (status) => ({ status, url: node.url }),
      (error: unknown) => error as QuorateError,
    );
  const answers = await Promise.all(nodes.given.map(ask));

  return Promise.all(
    members.map(async (member) => {
      const hasId = (answer: StatusAtUrl | QuorateError | null): answer is StatusAtUrl =>
        answer !== null && !(answer instanceof Error) && answer.status.id === member.id;
      const isOwn = ({ status }: StatusAtUrl) =>
        status.clusterId === clusterId && isSameNode(status, member);
      const published = nodes.publishedAt(member.url);
      const answer =
        answers.filter(hasId).find(isOwn) ??
        (published && (answers[nodes.given.indexOf(published)] ?? (await ask(published))));
      const candidates = [answer, ...answers].filter(hasId);
      // A member with an emptied volume has no cluster yet.
      const own = candidates.find((one) => isOwn(one) || one.status.clusterId === null);
      if (own) return { member, ...own };
      if (answer instanceof QuorateError) return { member, error: answer };
      const foreign = candidates.find((one) => one.status.clusterId !== clusterId)?.status;
      return { member, error: foreign ? inOtherCluster(foreign) : noWayTo(member, nodes) };
    }),
  );
}

/** The member itself is unreachable. The cause tells this case from a missing response. */
function inOtherCluster({ id, clusterId }: NodeStatus): QuorateError {
  const message = `${id} responds, but belongs to another cluster, ${clusterId}. Check its URL. If it was recovered, restored or bootstrapped again, see "Split brain" in docs/operations/repair.md.`;
  return new QuorateError('unreachable', message, {
    cause: new QuorateError('wrong-cluster', message),
  });
}

function noWayTo({ id }: Member, nodes: Nodes): QuorateError {
  if (!nodes.isRemote) return needsServer(`The status of ${id}`);
  const message = `No URL that the client may use leads to ${id}. Add its URL to the given ones. If it is already there, that node is unreachable, or runs on another volume than the member: check its log.`;
  return new QuorateError('unreachable', message);
}
