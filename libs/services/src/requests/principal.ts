import { AccessRole, isWithin, type TokenScope } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { KvCommand } from '@quorate/kv';

/** Who sends a request. Tokens with the same name are the same caller. */
export interface Principal {
  readonly name: string;
  readonly role: AccessRole;
  /** The name as its leases and sessions have it. */
  readonly owner: string;
  /** null if it may use every key. */
  readonly scope: TokenScope | null;
}

/** Who may use a route. */
export type RoutePermission =
  | { readonly role: 'reader' | 'writer'; readonly scoped: ScopedUse }
  | { readonly role: 'operator' | 'anyone'; readonly scoped?: never };

/** What a scoped token gets from a route. */
export type ScopedUse =
  /** The route passes the caller to its service, which checks each name. */
  | 'checked'
  /** The route shows no key, lock, state or value, and changes none. */
  | 'allowed'
  | 'refused';

/** The permission of a write. Batches and transactions check it for each write, because readers may send them too. */
export const writers = { role: 'writer', scoped: 'checked' } as const;

export const notForScoped = outsideScope(
  'Your token is scoped to prefixes, but this request applies to the whole cluster. Use an unscoped token.',
);

/**
 * @param caller undefined on a node without tokens, where every client may do everything
 * @throws HttpError 403 if the caller lacks this permission
 */
export function checkPermission(
  caller: Principal | undefined,
  { role, scoped = 'refused' }: RoutePermission,
): void {
  if (role === 'anyone') return;
  checkRole(caller, role);
  if (caller?.scope && scoped === 'refused') throw notForScoped;
}

/** @throws HttpError 403 if the role of the caller is too low */
function checkRole(caller: Principal | undefined, needed: AccessRole): void {
  if (caller === undefined || needed === 'reader' || includesRole(caller.role, needed)) return;
  const message = `This request needs a token with the role ${needed}. Your token has the role ${caller.role}. Nothing was changed.`;
  throw new HttpError(403, errorBody(`needs-${needed}`, message));
}

export function includesRole(role: AccessRole, needed: AccessRole): boolean {
  return AccessRole.options.indexOf(role) >= AccessRole.options.indexOf(needed);
}

/** @param reason a whole sentence */
export function outsideScope(reason: string): HttpError {
  return new HttpError(403, errorBody('outside-limits', `${reason} Nothing was changed.`));
}

// The node that gets a request checks it, before it reads or forwards anything. So a refusal says nothing about the
// store. A range must lie within one prefix: no page, cursor or count needs a filter, and no export is incomplete.

export function mayRead(caller: Principal | undefined, name: string): boolean {
  return !caller?.scope || isWithin(caller.scope.read, name);
}

export function mayWrite(caller: Principal | undefined, name: string): boolean {
  return !caller?.scope || isWithin(caller.scope.write, name);
}

/** @param name of a key, lock or state, or a prefix. @throws HttpError 403 */
export function checkRead(caller: Principal | undefined, name: string): void {
  if (caller?.scope) check(caller.scope, 'read', name);
}

/** @param name of a key, or a prefix. @throws HttpError 403 */
export function checkWrite(caller: Principal | undefined, name: string): void {
  if (caller?.scope) check(caller.scope, 'write', name);
}

/** Checks all parts of a command, even the parts that will not run. @throws HttpError 403 */
export function checkCommand(caller: Principal | undefined, command: KvCommand): void {
  if (!caller?.scope) return;
  for (const [use, name] of namesIn(command)) check(caller.scope, use, name);
}

type Use = readonly [keyof TokenScope, string];

/** The switch has no default case, so a new command does not compile without a decision. */
function namesIn(command: KvCommand): Use[] {
  const fence: Use[] = 'fence' in command && command.fence ? [['read', command.fence.lock]] : [];
  switch (command.type) {
    case 'set':
    case 'remove':
    case 'touch':
      return [['write', command.key], ...fence];
    case 'remove-prefix':
    case 'set-limit':
    case 'remove-limit':
      return [['write', command.prefix], ...fence];
    case 'txn':
      return [
        ...command.checks.map((one): Use => ['read', 'key' in one ? one.key : one.lock]),
        ...[...command.success, ...command.failure].map(({ type, key }): Use => [
          type === 'get' ? 'read' : 'write',
          key,
        ]),
      ];
    case 'acquire':
    case 'evict':
    case 'set-lock-value':
      return [['write', command.name]];
    // These commands need the caller's own lease instead. So a caller can free a lock outside of its present scope.
    case 'release':
    case 'grant-lease':
    case 'renew-lease':
    case 'revoke-lease':
      return [];
  }
}

const MAX_LISTED_PREFIXES = 5;
/** A batch repeats the message for each refused operation. */
const MAX_SHOWN_LENGTH = 60;

function check(scope: TokenScope, use: keyof TokenScope, name: string): void {
  const prefixes = scope[use];
  if (isWithin(prefixes, name)) return;
  const listed = prefixes.slice(0, MAX_LISTED_PREFIXES).map(quoted);
  if (prefixes.length > listed.length) listed.push('another prefix of GET /access');
  const wanted = name === '' ? 'everything' : quoted(name);
  throw outsideScope(
    `Your token may not ${use} ${wanted}. Its ${use} scope is limited to the prefix ${listed.join(' or ')}.`,
  );
}

function quoted(name: string): string {
  const cut = name.slice(0, MAX_SHOWN_LENGTH).replace(/\p{Cs}$/u, '');
  return `'${cut}${cut === name ? '' : '…'}'`;
}
