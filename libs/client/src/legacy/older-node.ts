import {
  type BatchOperation,
  type BatchTxn,
  LeaseDetails,
  LeaseGranted,
  Lock,
} from '@quorate/contract';
import { hasCode, QuorateError } from '../error.js';
import type { Endpoint, HttpRequest, Schema } from '../http/endpoint.js';
import type { Call, CallTerms } from '../routing/call.js';

// What the client does if a node of an earlier release lacks a route or a field.

/** After this time, an older node may have been upgraded. */
export const upgradeMs = 5000;
/** Older nodes refuse these on `/kv`. */
const newerParameters = ['ttlMs', 'lease', 'lock'];
/** How older nodes begin this refusal. A text of the user's can only come later in a message. */
const reverseIsUnknown = /^(This route|GET \S+) has no parameter 'reverse'\./;
/** The parts of a lock's name that a proxy may alter in a path. */
const alterable = /(^|\/)(\/|\.\.?(\/|$))/;

/** The members of a `KnownNode` that the fallbacks use. */
interface AnyNode extends Endpoint {
  foundNoBatch(): void;
  ifUpgraded<T>(answer: Promise<T>): Promise<T>;
}

const lacksNewRoutesUntil = new WeakMap<AnyNode, number>();

/** Whether the node may have refused the request only because it does not know a parameter. */
export function mayLackParameter({ path, query }: HttpRequest, error: unknown): boolean {
  const isNewer = path === '/kv' && newerParameters.some((name) => query?.[name] !== undefined);
  return isNewer && hasCode(error, 'bad-request');
}

/** Returns `older-member` if the node has refused the parameter `reverse`, and any other error as it is. */
export function explainMissingReverse(cause: QuorateError): QuorateError {
  const isUnknown = cause.code === 'bad-request' && reverseIsUnknown.test(cause.message);
  return isUnknown ? lacksReverse(cause.url) : cause;
}

/** The first release ignores unknown parameters. Its lists have no read index. */
export function hasIgnoredReverse({ path, query }: HttpRequest, { headers }: Response): boolean {
  return path === '/kv' && query?.reverse !== undefined && !headers.has('quorate-read-index');
}

export function lacksReverse(url: QuorateError['url']): QuorateError {
  const message = `${url ?? 'The node'} cannot list in reverse, or count after a key. Upgrade all members.`;
  return new QuorateError('older-member', message, { about: 'node', url });
}

/** A route that came with the newer parameters shows whether the node or the request is at fault. */
export async function refuseIfOlder(node: AnyNode, signal: AbortSignal): Promise<void> {
  try {
    const leases = await node.ifUpgraded(
      node.send({ path: '/leases', query: { limit: 1 } }, signal),
    );
    await leases.body?.cancel();
  } catch (error) {
    if (hasCode(error, 'older-member')) throw error;
  }
}

/**
 * Prepares the calls of a refused batch for another attempt, if the node lacks `/batch` or one of the fields.
 * @throws the failure if it has another cause
 */
export function batchFailed(
  node: AnyNode,
  failure: QuorateError,
  calls: readonly (Call & { readonly operation: BatchOperation | BatchTxn })[],
): void {
  // A node refuses the whole batch if it does not know one field. The other calls are sent again without these.
  const unknown = calls.filter(
    ({ isOpen, operation }) =>
      failure.code === 'bad-request' && isOpen && needsKeyUpdates(operation),
  );
  if (failure.code === 'not-found') node.foundNoBatch();
  else if (unknown.length === 0) throw failure;
  for (const call of calls) call.notHandled();
  for (const call of unknown) call.reject(lacksKeyUpdates(failure));
}

/** Uses a route that came with `POST /locks?name=`, or the older way at a node that lacks these routes. */
export async function newOrOlder<T>(
  node: AnyNode,
  newWay: () => Promise<T>,
  olderWay: () => Promise<T>,
): Promise<T> {
  if (performance.now() < (lacksNewRoutesUntil.get(node) ?? -Infinity)) return olderWay();
  try {
    return await newWay();
  } catch (error) {
    if (!hasCode(error, 'method-not-allowed') && !hasCode(error, 'not-found')) throw error;
    lacksNewRoutesUntil.set(node, performance.now() + upgradeMs);
    return olderWay();
  }
}

/** Sends the name of a lock in the path, but only if the name arrives there as it is. */
export async function sendNameInPath<T>(
  node: AnyNode,
  name: string,
  request: HttpRequest,
  schema: Schema<T>,
  signal: AbortSignal,
): Promise<T> {
  if (alterable.test(name) && (await altersPaths(node, signal))) {
    const message = `${node.url} is an older node behind a proxy that would alter the name of the lock '${name}'. Upgrade the node, or use a name without '//', '/./' and '/../'.`;
    throw new QuorateError('older-member', message, { about: 'call', url: node.url });
  }
  const path = `${request.path}/${encodeURIComponent(name)}`;
  return node.json({ ...request, path }, schema, signal);
}

/** Sends a request for each lease. Resolves with the leases that have not ended. */
export async function renewEach(
  node: AnyNode,
  ids: readonly number[],
  signal: AbortSignal,
): Promise<LeaseGranted[]> {
  const renewOne = async (id: number) => {
    try {
      const request = { method: 'POST', path: `/leases/${id}/renew` } as const;
      return [await node.json(request, LeaseGranted, signal)];
    } catch (error) {
      if (hasCode(error, 'lease-not-found')) return [];
      throw error;
    }
  };
  return (await Promise.all(ids.map(renewOne))).flat();
}

/** The members of a `LeasedRequest` that a check by name uses. */
interface HeldRequest {
  readonly name: string;
  checked(isHeld: boolean): void;
  isHolder(terms: CallTerms): Promise<boolean>;
}

/**
 * Finds the lost locks of a lease whose renewal does not list its requests. The name alone says nothing if another
 * request of the lease waits for the same lock.
 */
export async function checkLocksByName(
  requests: {
    send<T>(request: HttpRequest, schema: Schema<T>, terms: CallTerms): Promise<{ answer: T }>;
  },
  lease: { readonly id: number; readonly lockRequests: Iterable<HeldRequest> },
  held: readonly HeldRequest[],
  terms: CallTerms,
): Promise<void> {
  const path = `/leases/${lease.id}`;
  const names = new Set((await requests.send({ path }, LeaseDetails, terms)).answer.locks);
  const counts = new Map<string, number>();
  for (const { name } of lease.lockRequests) counts.set(name, (counts.get(name) ?? 0) + 1);
  await Promise.all(
    held.map(async (lock) => {
      const isListed = names.has(lock.name);
      const isAlone = counts.get(lock.name) === 1;
      lock.checked(isListed && (isAlone || (await lock.isHolder(terms))));
    }),
  );
}

/** Whether the operation has a part that nodes without the feature `key-updates` do not know. */
function needsKeyUpdates(operation: BatchOperation | BatchTxn): boolean {
  const parts =
    operation.type === 'txn'
      ? [operation.if ?? [], operation.then ?? [], operation.else ?? []].flat()
      : [operation];
  return parts.some(
    (part) => 'keepTtl' in part || 'atLeast' in part || ('type' in part && part.type === 'touch'),
  );
}

function lacksKeyUpdates(cause: QuorateError): QuorateError {
  const { url } = cause;
  const message = `${url ?? 'The node'} does not know touch, update, keepTtl and atLeast. Upgrade all members.`;
  return new QuorateError('older-member', message, { retryable: true, url, cause });
}

/** Reads the lock `../version`. If the path is altered, the answer is that of `GET /version` instead. */
async function altersPaths(node: Endpoint, signal: AbortSignal): Promise<boolean> {
  const isNoLock: Schema<boolean> = {
    safeParse: (answer) => ({ success: true, data: !Lock.safeParse(answer).success }),
  };
  try {
    return await node.json({ path: '/locks/..%2Fversion' }, isNoLock, signal);
  } catch (error) {
    if (hasCode(error, 'lock-not-held')) return false;
    throw error;
  }
}
