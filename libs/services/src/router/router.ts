import {
  type BatchRequest,
  MemberList,
  type NodeStatus,
  NoQuery,
  type TransferQuery,
} from '@quorate/contract';
import {
  badRequest,
  checked,
  errorBody,
  HttpError,
  isEmptyBody,
  type RawQuery,
} from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import type { z } from 'zod';
import { batchAnswer, type Outcome } from '../batch/batch-answer.js';
import { kept, type MemoryAllowance } from '../budget/budget.js';
import type { RenewalGroups } from '../coordination/renewal-groups.js';
import { logPage } from '../observe/status/log-page.js';
import { type Principal, checkRole, checkPermission } from '../requests/principal.js';
import type { RequestHeaders } from '../requests/entity-tags.js';
import { keyList, txnAnswer, valueAnswer } from '../requests/kv-answers.js';
import { writeOptions } from '../requests/request-options.js';
import type { Services } from '../services.js';
import { type Route, routes } from './routes.js';

/** A request of REST that arrives as an object. */
export interface RoutedRequest {
  readonly method: string;
  /** Percent-encoded, without the query. */
  readonly path: string;
  readonly query: RawQuery;
  readonly headers: RequestHeaders;
  readonly body?: string | Uint8Array | null | undefined;
  /** In place of a `body` with JSON. */
  readonly json?: unknown;
  /** Skips the schema of `json`. Only for code in this process that has checked it. */
  readonly isJsonChecked?: boolean;
}

/**
 * The context of a request: who sent it, and the hooks of its transport. The WebSocket gateway, the embedded client
 * and the playground each supply their own.
 */
export interface Sender {
  /** undefined if the sender may do everything. */
  readonly caller: Principal | undefined;
  /** Where the request reserves what it reads. */
  readonly memory?: MemoryAllowance;
  /** Replaces the check of the role for each write of a batch. */
  readonly checkWriter?: () => void;
  /** Whether the sender no longer waits for this lock, or may no longer have it. */
  readonly isAbandoned?: (lock: string) => boolean;
  /** Gets the owner of the lease or lock that the request has ended. */
  readonly onEnded?: (owner: string) => void;
  /** Gets what a batch has done, and returns what its response should contain. */
  readonly afterBatch?: (
    operations: BatchRequest['operations'],
    outcomes: readonly Outcome[],
  ) => readonly Outcome[];
  /** Delays renewals, so only a sender that renews in the background has it. */
  readonly renewalGroups?: RenewalGroups;
  /** Passes a leadership transfer on to the leader that the error names. */
  readonly askLeader?: (refusal: RaftError, query: TransferQuery) => Promise<NodeStatus>;
}

export type RoutedAnswer = {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
} & ({ readonly json: unknown } | { readonly body: string | Buffer | null });

/**
 * Handles a request that arrives as an object instead of over HTTP. It checks the permission, validates the input
 * and calls the service, as the guard, the pipe and a controller do for an HTTP request.
 * @throws the errors of the library, and HttpError: 404 for a route that only the server has
 */
export async function route(
  services: Services,
  request: RoutedRequest,
  sender: Sender,
): Promise<RoutedAnswer> {
  const { caller, memory, onEnded } = sender;
  const { found, handler, param, name } = match(request);
  checkPermission(caller, found.permission);
  const query = checked(request.query, found.query ?? NoQuery);
  const result = await handler(services, {
    name,
    params: found.params && checked({ [param]: name }, found.params),
    query: Object.assign({}, query, { caller, memory, onEnded }),
    body: bodyIn(request, found),
    request,
    sender,
  });
  if (found.answer === undefined) return result as RoutedAnswer;
  return { status: found.status ?? 200, headers: {}, json: result };
}

type Routes = typeof routes;
type Checked<R, Part extends string> = R extends Record<Part, z.ZodType<infer T>> ? T : unknown;

/** A request after the schemas of its route. */
interface Call<R> {
  /** The key, name or id in the path. */
  readonly name: string;
  readonly params: Checked<R, 'params'>;
  readonly query: Checked<R, 'query'> & { readonly caller: Principal | undefined };
  readonly body: Checked<R, 'body'>;
  readonly request: RoutedRequest;
  readonly sender: Sender;
}

/** The handler of a route without a schema for its answer returns the whole answer. */
type Result<R> = R extends { answer: z.ZodType<infer T> } ? T : RoutedAnswer;
type Handler<R> = (services: Services, call: Call<R>) => Result<R> | Promise<Result<R>>;

const setKey: Handler<Routes['setKey']> = ({ kv }, { name, query, request }) =>
  kv.set(name, bytesIn(request), writeOptions(query, request.headers));

const setNamedKey: Handler<Routes['setNamedKey']> = ({ kv }, { query, request }) =>
  kv.set(query.key, bytesIn(request), writeOptions(query, request.headers));

const handlers: { readonly [Name in keyof Routes]?: Handler<Routes[Name]> } = {
  getKey: async ({ kv }, { name, query, request }) =>
    valueAnswer(name, await kv.get(name, query), request),
  setKey,
  setKeyByPost: setKey,
  removeKey: ({ kv }, { name, query, request }) =>
    kv.remove(name, writeOptions(query, request.headers)),
  async listKeys({ kv }, { query, request }) {
    const { key } = query;
    if (key !== undefined) return valueAnswer(key, await kv.get(key, query), request);
    const { found, headers } = await kv.find(query);
    return { status: 200, headers, json: 'more' in found ? keyList(found) : found };
  },
  setNamedKey,
  setNamedKeyByPost: setNamedKey,
  removeKeys: ({ kv }, { query, request }) =>
    kv.removeSelected(query, writeOptions(query, request.headers)),
  touchKey: ({ kv }, { name, query, request }) =>
    kv.touch(name, writeOptions(query, request.headers)),
  touchNamedKey: ({ kv }, { query, request }) =>
    kv.touch(query.key, writeOptions(query, request.headers)),
  getUsage: ({ usage }, { query }) => usage.usage(query),
  listFolders: ({ usage }, { query }) => usage.folder(query),
  listLimits: ({ limits }, { query }) => limits.list(query),
  setLimit: ({ limits }, { query }) => limits.set(query),
  removeLimit: ({ limits }, { query }) => limits.remove(query),

  async runBatch({ batch }, { body: { operations }, query, sender }) {
    const { checkWriter = () => checkRole(query.caller, 'writer') } = sender;
    const outcomes = await batch.run(operations, query, checkWriter);
    return batchAnswer(sender.afterBatch?.(operations, outcomes) ?? outcomes);
  },
  async transact({ kv }, { body, query, request, sender }) {
    const options = { ...writeOptions(query, request.headers), memory: sender.memory };
    return txnAnswer(await kv.transact(body, options, () => checkRole(query.caller, 'writer')));
  },
  openSession: ({ batch }, { query }) => batch.openSession(query),
  async closeSession({ batch }, { params, query }) {
    await batch.closeSession(params.id, query);
    return { status: routes.closeSession.status, headers: {}, body: null };
  },

  grantLease: ({ leases }, { query, request }) =>
    leases.grant(query.ttlMs, writeOptions(query, request.headers)),
  listLeases: ({ leases }, { query }) => leases.list(query),
  getLease: ({ leases }, { params, query }) => leases.get(params.id, query),
  renewLease: ({ leases }, { params, query }) => leases.renew(params.id, query),
  renewLeases: ({ leases }, { body, query, sender }) =>
    leases.renewAll(body.ids, query, sender.renewalGroups),
  revokeLease: ({ leases }, { params, query }) => leases.revoke(params.id, query),

  listLocks: ({ locks }, { query }) => locks.list(query),
  getLock: ({ locks }, { name, query }) => locks.get(name, query),
  acquireLock: ({ locks }, { name, query, request, sender }) =>
    locks.acquire(name, bytesIn(request), query, () => sender.isAbandoned?.(name) === true),
  setLockValue: ({ locks }, { name, query, request }) =>
    locks.setValue(name, bytesIn(request), query),
  releaseLock: ({ locks }, { name, query }) => locks.release(name, query),
  evictHolder: ({ locks }, { name, query }) => locks.evict(name, query),
  acquireNamedLock: ({ locks }, { query, request, sender }) =>
    locks.acquire(
      query.name,
      bytesIn(request),
      query,
      () => sender.isAbandoned?.(query.name) === true,
    ),
  setNamedLockValue: ({ locks }, { query, request }) =>
    locks.setValue(query.name, bytesIn(request), query),
  releaseNamedLock: ({ locks }, { query }) => locks.release(query.name, query),
  evictNamedHolder: ({ locks }, { query }) => locks.evict(query.name, query),

  getStatus: ({ status }) => status(),
  getLog: ({ node, store }, { query, sender }) => kept(sender.memory, logPage(node, store, query)),
  listMembers: ({ status }) => MemberList.parse(status()),
  probe: ({ membership }, { body }) => membership.probe(body),
  changeMembers: ({ membership }, { body, query }) => membership.change(body, query),
  bootstrap: ({ leadership }) => leadership.bootstrap(),
  transferLeadership: ({ leadership }, { query, sender }) =>
    leadership.transfer(
      query,
      (refusal) => sender.askLeader?.(refusal, query) ?? Promise.reject(refusal),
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
  if (body !== undefined) return jsonIn(request, body);
  if (takesValue || isEmptyBody(bytesIn(request))) return undefined;
  throw badRequest(
    `${at} takes no body here. Nothing was changed. Send its parameters in the query.`,
  );
}

function jsonIn(request: RoutedRequest, schema: z.ZodType): unknown {
  let { json } = request;
  try {
    json ??= JSON.parse(new TextDecoder().decode(bytesIn(request)));
  } catch {
    throw badRequest('The body is not valid JSON.');
  }
  return request.isJsonChecked === true ? json : checked(json, schema);
}
