import { isWithin, type Limits } from '@quorate/contract';
import type { KvCommand } from '@quorate/kv';
import { type Caller, outsideLimits } from './caller.js';

// The node that gets a request checks it, before it reads or forwards anything. So a refusal says nothing about the
// store. A range must lie within one prefix: no page, cursor or count needs a filter, and no export is incomplete.

export function mayRead(caller: Caller | undefined, name: string): boolean {
  return !caller?.limits || isWithin(caller.limits.read, name);
}

export function mayWrite(caller: Caller | undefined, name: string): boolean {
  return !caller?.limits || isWithin(caller.limits.write, name);
}

/** @param name of a key, lock or state, or a prefix. @throws HttpError 403 */
export function checkRead(caller: Caller | undefined, name: string): void {
  if (caller?.limits) check(caller.limits, 'read', name);
}

/** Checks all parts of a command, even those that will not run. @throws HttpError 403 */
export function checkCommand(caller: Caller | undefined, command: KvCommand): void {
  if (!caller?.limits) return;
  for (const [use, name] of namesIn(command)) check(caller.limits, use, name);
}

type Use = readonly [keyof Limits, string];

/** It has no default case, so a new command does not compile without a decision. */
function namesIn(command: KvCommand): Use[] {
  const fence: Use[] = 'fence' in command && command.fence ? [['read', command.fence.lock]] : [];
  switch (command.type) {
    case 'set':
    case 'remove':
    case 'touch':
      return [['write', command.key], ...fence];
    case 'remove-prefix':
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
    // These need the caller's own lease instead. So it can free a lock that its limits no longer include.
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

function check(limits: Limits, use: keyof Limits, name: string): void {
  const prefixes = limits[use];
  if (isWithin(prefixes, name)) return;
  const listed = prefixes.slice(0, MAX_LISTED_PREFIXES).map(quoted);
  if (prefixes.length > listed.length) listed.push('another prefix of GET /access');
  const wanted = name === '' ? 'everything' : quoted(name);
  throw outsideLimits(
    `Your token may not ${use} ${wanted}, only what begins with ${listed.join(' or ')}.`,
  );
}

function quoted(name: string): string {
  const cut = name.slice(0, MAX_SHOWN_LENGTH).replace(/\p{Cs}$/u, '');
  return `'${cut}${cut === name ? '' : '…'}'`;
}
