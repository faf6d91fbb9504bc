import type { MemoryAllowance } from '../budget/budget.js';
import type { RenewalGroups } from '../coordination/renewal-groups.js';
import type { RequestHeaders } from './entity-tags.js';
import { checkPermission, type Principal, type RoutePermission } from './principal.js';

/**
 * What a service knows of a request besides its arguments. Each transport builds one per request. It may be a class
 * instance with getters, so do not spread it.
 */
export interface RequestContext {
  /** The token whose role and scope apply. undefined on a node without tokens, and in the node's own process. */
  readonly caller: Principal | undefined;
  readonly headers: RequestHeaders;
  /** Where the request reserves what it reads. Without space, it fails before it has changed anything. */
  readonly memory?: MemoryAllowance | undefined;
  /** Aborts when the client has disconnected. The first use starts a timer, so only slow calls read it. */
  readonly signal?: AbortSignal;
  /** Delays renewals, so only a transport whose clients renew in the background has it. */
  readonly renewalGroups?: RenewalGroups;
  /** Writes the request to the audit log. A request gets at most one line, which is that of its first event. */
  audit?(event: AuditEvent): void;
  /** Whether the client no longer waits for this lock, or may no longer have it. */
  isAbandoned?(lock: string): boolean;
  /** Reserves the connection for a long wait. Returns false if the node has too many. */
  holdConnection?(): boolean;
}

export interface AuditEvent {
  /** Missing if the request has succeeded. */
  readonly error?: unknown;
  /** The other token name whose lease or lock the request has ended, or may have ended. */
  readonly owner?: string;
  /** The keys that a batch or transaction has removed, or may have removed. */
  readonly removedKeys?: readonly string[];
}

/** The context of a call from the node's own process, which may do everything. */
export const ownContext: RequestContext = { caller: undefined, headers: {} };

/** Audits the request when its work has ended, even if the client has left. */
export async function audited<T>(
  context: Pick<RequestContext, 'audit'>,
  work: T | Promise<T>,
): Promise<T> {
  try {
    const result = await work;
    context.audit?.({});
    return result;
  } catch (error) {
    context.audit?.({ error });
    throw error;
  }
}

/** Checks the caller's permission, and audits a rejection. @throws HttpError 403 */
export function authorize(context: RequestContext, permission: RoutePermission): void {
  try {
    checkPermission(context.caller, permission);
  } catch (error) {
    context.audit?.({ error });
    throw error;
  }
}
