import { MemberList, type NodeStatus, type ReadQuery, type TransferQuery } from '@quorate/contract';
import { badRequest, errorBody, HttpError, isEmptyBody, type RawQuery } from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import type { z } from 'zod';
import { batchAnswer, type Outcome } from '../batch/batch-answer.js';
import { kept } from '../budget/budget.js';
import { logPage } from '../observe/status/log-page.js';
import { keyList, txnAnswer, valueAnswer } from '../requests/kv-answers.js';
import { audited, authorize, type RequestContext } from '../requests/request-context.js';
import type { Services } from '../services.js';
import { checkedInput } from './route-input.js';
import { type Route, routes } from './routes.js';

/** A request of REST that arrives as an object. */
export interface RoutedRequest {
  readonly method: string;
  /** Percent-encoded, without the query. */
  readonly path: string;
  readonly query: RawQuery;
  readonly body?: string | Uint8Array | null | undefined;
  /** In place of a `body` with JSON. */
  readonly json?: unknown;
  /** Skips the schema of `json`. Only for code in this process that has checked it. */
  readonly isJsonChecked?: boolean;
}

/** The context of a routed request, with the hooks that only the router calls. */
export interface RouterContext extends RequestContext {
  /** Throws if the request is meant for another cluster. Only an authorised client may learn that. */
  checkCluster?(): void;
  /** Gets what a batch has done, and returns what its response should contain. */
  fitBatch?(outcomes: readonly Outcome[]): readonly Outcome[];
  /** Passes a leadership transfer on to the leader that the error names. */
  askLeader?(refusal: RaftError, query: TransferQuery): Promise<NodeStatus>;
}

export type RoutedAnswer = {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
} & ({ readonly json: unknown } | { readonly body: string | Buffer | null });

/**
 * Handles a request that arrives as an object instead of over HTTP. It checks the permission, validates the input
 * and calls the service, as the guards and a controller do for an HTTP request. Like them, it audits a rejected
 * caller and each call of an operator's route.
 * @throws the errors of the library, and HttpError: 404 for a route that only the server has
 */
export async function route(
  services: Services,
  context: RouterContext,
  request: RoutedRequest,
): Promise<RoutedAnswer> {
  const { found, handler, param, name } = match(request);
  authorize(context, found.permission);
  context.checkCluster?.();
  const given = { query: request.query, params: { [param]: name }, body: bodyIn(request, found) };
  const schemas = request.isJsonChecked === true ? { query: found.query } : found;
  const { query, params, body } = checkedInput(schemas, given);
  const work = handler(services, { context, name, params, query, body, request });
  const result = await (found.permission.role === 'operator' ? audited(context, work) : work);
  if (found.answer === undefined) return result as RoutedAnswer;
  return { status: found.status ?? 200, headers: {}, json: result };
}

type Routes = typeof routes;
type Checked<R, Part extends string> = R extends Record<Part, z.ZodType<infer T>> ? T : unknown;

/** A request after the schemas of its route. */
interface Call<R> {
  readonly context: RouterContext;
  /** The key, name or id in the path. */
  readonly name: string;
  readonly params: Checked<R, 'params'>;
  readonly query: Checked<R, 'query'>;
  readonly body: Checked<R, 'body'>;
  readonly request: RoutedRequest;
}

/** The handler of a route without a schema for its answer returns the whole answer. */
type Result<R> = R extends { answer: z.ZodType<infer T> } ? T : RoutedAnswer;
type Handler<R> = (services: Services, call: Call<R>) => Result<R> | Promise<Result<R>>;

const setKey: Handler<Routes['setKey']> = ({ kv }, { context, name, query, request }) =>
  kv.set(context, name, bytesIn(request), query);

const setNamedKey: Handler<Routes['setNamedKey']> = ({ kv }, { context, query, request }) =>
  kv.set(context, query.key, bytesIn(request), query);

async function getKey({ kv }: Services, context: RouterContext, key: string, query: ReadQuery) {
  const stored = await kv.get(context, key, query);
  return valueAnswer(key, stored, { method: 'GET', headers: context.headers });
}

const handlers: { readonly [Name in keyof Routes]?: Handler<Routes[Name]> } = {
  getKey: (services, { context, name, query }) => getKey(services, context, name, query),
  setKey,
  setKeyByPost: setKey,
  removeKey: ({ kv }, { context, name, query }) => kv.remove(context, name, query),
  async listKeys(services, { context, query }) {
    if (query.key !== undefined) return getKey(services, context, query.key, query);
    const { found, headers } = await services.kv.find(context, query);
    return { status: 200, headers, json: 'more' in found ? keyList(found) : found };
  },
  setNamedKey,
  setNamedKeyByPost: setNamedKey,
  removeKeys: ({ kv }, { context, query }) => kv.removeSelected(context, query),
  touchKey: ({ kv }, { context, name, query }) => kv.touch(context, name, query),
  touchNamedKey: ({ kv }, { context, query }) => kv.touch(context, query.key, query),
  getUsage: ({ usage }, { context, query }) => usage.usage(context, query),
  listFolders: ({ usage }, { context, query }) => usage.folder(context, query),
  getHistory: ({ history }, { context, query }) => history.page(context, query),
  listLimits: ({ limits }, { context, query }) => limits.list(context, query),
  setLimit: ({ limits }, { context, query }) => limits.set(context, query),
  removeLimit: ({ limits }, { context, query }) => limits.remove(context, query),

  async runBatch({ batch }, { context, body, query }) {
    const outcomes = await batch.run(context, body.operations, query);
    return batchAnswer(context.fitBatch?.(outcomes) ?? outcomes);
  },
  transact: ({ batch }, { context, body, query }) =>
    batch.transact(context, body, query).then(txnAnswer),
  openSession: ({ batch }, { context, query }) => batch.openSession(context, query),
  async closeSession({ batch }, { context, params, query }) {
    await batch.closeSession(context, params.id, query);
    return { status: routes.closeSession.status, headers: {}, body: null };
  },

  grantLease: ({ leases }, { context, query }) => leases.grant(context, query),
  listLeases: ({ leases }, { context, query }) => leases.list(context, query),
  getLease: ({ leases }, { context, params, query }) => leases.get(context, params.id, query),
  renewLease: ({ leases }, { context, params, query }) => leases.renew(context, params.id, query),
  renewLeases: ({ leases }, { context, body, query }) => leases.renewAll(context, body.ids, query),
  revokeLease: ({ leases }, { context, params, query }) => leases.revoke(context, params.id, query),

  listLocks: ({ locks }, { context, query }) => locks.list(context, query),
  getLock: ({ locks }, { context, name, query }) => locks.get(context, name, query),
  acquireLock: ({ locks }, { context, name, query, request }) =>
    locks.acquire(context, name, bytesIn(request), query),
  setLockValue: ({ locks }, { context, name, query, request }) =>
    locks.setValue(context, name, bytesIn(request), query),
  releaseLock: ({ locks }, { context, name, query }) => locks.release(context, name, query),
  evictHolder: ({ locks }, { context, name, query }) => locks.evict(context, name, query),
  acquireNamedLock: ({ locks }, { context, query, request }) =>
    locks.acquire(context, query.name, bytesIn(request), query),
  setNamedLockValue: ({ locks }, { context, query, request }) =>
    locks.setValue(context, query.name, bytesIn(request), query),
  releaseNamedLock: ({ locks }, { context, query }) => locks.release(context, query.name, query),
  evictNamedHolder: ({ locks }, { context, query }) => locks.evict(context, query.name, query),

  getStatus: ({ status }) => status(),
  getLog: ({ node, store }, { context, query }) =>
    kept(context.memory, logPage(node, store, query)),
  listMembers: ({ status }) => MemberList.parse(status()),
  probe: ({ membership }, { body }) => membership.probe(body),
  changeMembers: ({ membership }, { context, body, query }) =>
    membership.change(context, body, query),
  bootstrap: ({ leadership }) => leadership.bootstrap(),
  transferLeadership: ({ leadership }, { context, query }) =>
    leadership.transfer(
      query,
      (refusal) => context.askLeader?.(refusal, query) ?? Promise.reject(refusal),
    ),
  startElection: ({ leadership }) => leadership.elect(),

  listFaults: ({ faults }) => faults.list(),
  injectFault: ({ faults }, { body }) => faults.inject(body),
  healFault: ({ faults }, { name }) => faults.heal(name),
  healAllFaults: ({ faults }) => faults.healAll(),
  async takeSnapshot({ node }) {
    const { index, term, bytes } = await node.snapshot();
    return { index, term, bytes };
  },
};

/** `route` checks each call by the schemas of the handler's own route, which the types cannot express. */
type UntypedHandler = (services: Services, call: Record<keyof Call<Route>, unknown>) => unknown;

/** The routes that have a handler. A path with a parameter also has a pattern. */
const served = Object.entries(handlers).map(([name, handler]) => {
  const found: Route = routes[name as keyof Routes];
  const source = found.at.replace(/:(\w+)/, '(?<$1>[^/]+)').replace('*', '(?<name>.*)');
  const pattern = source === found.at ? null : new RegExp(`^${source}$`, 's');
  return { found, pattern, handler: handler as UntypedHandler };
});

const byFixedPath = new Map(
  served.filter(({ pattern }) => pattern === null).map((one) => [one.found.at, one]),
);

function match({ method, path }: RoutedRequest) {
  const at = `${method} ${path}`;
  const target = byFixedPath.get(at) ?? served.find(({ pattern }) => pattern?.test(at));
  if (target === undefined) {
    throw new HttpError(404, errorBody('not-found', `${at} does not exist.`));
  }
  // A path has at most one parameter.
  const [[param, text] = ['', '']] = Object.entries(target.pattern?.exec(at)?.groups ?? {});
  return { found: target.found, handler: target.handler, param, name: decoded(text) };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw badRequest('The path is not percent-encoded UTF-8.');
  }
}

/** A copy, so that the sender can use its bytes again. */
function bytesIn({ body, json }: RoutedRequest): Uint8Array {
  if (json !== undefined) return Buffer.from(JSON.stringify(json));
  return typeof body === 'string' ? Buffer.from(body) : new Uint8Array(body ?? []);
}

/** The JSON of a route that has a schema for it. @throws HttpError 400, also for a body that the route would ignore */
function bodyIn(request: RoutedRequest, { at, body, takesValue }: Route): unknown {
  if (body !== undefined) return jsonIn(request);
  if (takesValue || isEmptyBody(bytesIn(request))) return undefined;
  throw badRequest(
    `${at} takes no body here. Nothing was changed. Send its parameters in the query.`,
  );
}

function jsonIn(request: RoutedRequest): unknown {
  try {
    return request.json ?? JSON.parse(new TextDecoder().decode(bytesIn(request)));
  } catch {
    throw badRequest('The body is not valid JSON.');
  }
}
