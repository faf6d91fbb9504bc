import { type CommandEffect, type LogEntry, type LogPage, sizeText } from '@quorate/contract';
import { decodeCommand, KvCommandError, type KvCommand, type KvStateMachine } from '@quorate/kv';
import type { LoggedEntry, RaftNode } from '@quorate/raft';
import { describeMembers } from '../events/describe-members.js';
import { describeCondition } from './describe-condition.js';
import { preview } from './preview.js';

const DEFAULT_LIMIT = 100;
/** Commands of a list that are decoded. */
const NAMED_WRITES = 3;
/** Writes of a list without an effect that are decoded, too. */
const NAMED_REFUSALS = 10;

/** Describes a command of a named state as `name: actions`. The playground has none, and does not load their code. */
type DescribeState = (command: Uint8Array) => string | null;

/** The requested entries. Without `from`, the latest ones. */
export interface LogRange {
  readonly from?: number;
  readonly limit?: number;
}

/** The entries of a node's log, committed or not, with any state machine. */
export function pageOf(
  { log, status }: Pick<RaftNode<unknown>, 'log' | 'status'>,
  { from, limit = DEFAULT_LIMIT }: LogRange,
  describe: (entries: readonly LoggedEntry[]) => LogEntry[],
): LogPage {
  const { firstIndex, lastIndex, commitIndex } = status;
  const latest = Math.max(0, lastIndex - limit + 1);
  const entries = describe(log.entries(from ?? latest, limit));
  return { firstIndex, lastIndex, commitIndex, entries };
}

/** Converts a log entry for REST, without its command. */
export function plainEntry({ index, term, type, bytes, configuration }: LoggedEntry): LogEntry {
  const text = configuration && describeMembers(configuration);
  return { index, term, type: type === 'noop' ? 'no-op' : type, bytes, command: null, text };
}

/** The entries of a node with the store, with their decoded commands and their effects. */
export function logPage(
  node: Pick<RaftNode<unknown>, 'log' | 'status'>,
  { recentEffects }: Pick<KvStateMachine, 'recentEffects'>,
  range: LogRange,
  describeState?: DescribeState,
): LogPage {
  return pageOf(node, range, (logged) => {
    const effects = recentEffects.between(logged[0]?.index ?? 0, logged.at(-1)?.index ?? 0);
    return logged.map((entry) => logEntry(entry, describeState, effects.get(entry.index)));
  });
}

/** Converts a log entry for REST, and decodes its command. */
export function logEntry(
  entry: LoggedEntry,
  describeState?: DescribeState,
  effects: readonly CommandEffect[] = [],
): LogEntry {
  const { commands } = entry;
  const isKnown = effects.length === (commands?.length ?? 1);
  return {
    ...plainEntry(entry),
    ...contentOf(entry, describeState, effects[0]?.branch),
    ...(isKnown && { effects: withKeys(effects, commands) }),
  };
}

function withKeys(
  effects: readonly CommandEffect[],
  commands: LoggedEntry['commands'],
): CommandEffect[] {
  let named = 0;
  return effects.map((effect, position) => {
    const data = commands?.[position];
    if (effect.changed || data === undefined || named++ >= NAMED_REFUSALS) return effect;
    return { ...effect, key: namesOf(decoded(data))[0] };
  });
}

function contentOf(
  { commands, command: data }: LoggedEntry,
  describeState: DescribeState | undefined,
  branch: CommandEffect['branch'],
): Partial<LogEntry> {
  if (commands) {
    const first = commands.slice(0, NAMED_WRITES).map(decoded);
    const subject = subjectOf('batch', first, commands.length);
    return { text: describeList(first, commands.length), subject };
  }
  const ofState = data && describeState?.(data);
  if (ofState) {
    const state = ofState.slice(0, ofState.indexOf(': '));
    const actions = ofState.slice(state.length + 2);
    return { text: ofState, subject: { kind: 'state', names: [actions], more: false, state } };
  }
  const command = data && decoded(data);
  if (command === null) return {};
  const operation = keyOperation(command);
  const text = describeCommand(command);
  const condition = describeCondition(command);
  if (operation) return { command: operation, text, condition };
  return { text, condition, subject: subjectOf(command.type, [withBranch(command, branch)]) };
}

/** A transaction that has run is about the keys of the branch that it took, if that has any. */
function withBranch(command: KvCommand, branch: CommandEffect['branch']): KvCommand {
  if (command.type !== 'txn' || branch === undefined || command[branch].length === 0) {
    return command;
  }
  return { ...command, success: command[branch], failure: [] };
}

/** Returns null for a command that a later version of this program has written. */
function decoded(data: Uint8Array): KvCommand | null {
  try {
    return decodeCommand(data);
  } catch (error) {
    if (error instanceof KvCommandError) return null;
    throw error;
  }
}

function keyOperation(command: KvCommand): LogEntry['command'] {
  const { type: operation } = command;
  if (operation === 'set') return { operation, key: command.key, preview: preview(command.value) };
  if (operation === 'remove') return { operation, key: command.key, preview: null };
  return operation === 'remove-prefix' ? { operation, key: command.prefix, preview: null } : null;
}

/** What the field `command` of a log entry does not show. null if it shows everything. */
function describeCommand(command: KvCommand): string | null {
  switch (command.type) {
    case 'set':
    case 'touch':
    case 'remove':
    case 'remove-prefix': {
      const { ttlMs, lease } = command.type === 'set' || command.type === 'touch' ? command : {};
      const { fence } = command;
      const parts = [
        command.type === 'touch' && `touch '${command.key}'`,
        command.type === 'set' && command.keepTtl && 'keeps the TTL or lease of an existing key',
        ttlMs && `expires after ${ttlMs} ms`,
        lease && `ends with lease ${lease}`,
        fence && `only while token ${fence.token} holds the lock '${fence.lock}'`,
      ].filter(Boolean);
      return parts.length === 0 ? null : parts.join(', ');
    }
    case 'txn': {
      const { checks, success, failure } = command;
      if (checks.length === 0) return `transaction: ${describeBranch(success)}`;
      return `transaction: if its conditions hold, ${describeBranch(success)}; else ${describeBranch(failure)}`;
    }
    case 'grant-lease':
      return `grant a lease of ${command.ttlMs} ms${command.owner === undefined ? '' : ` to ${command.owner}`}`;
    case 'renew-lease':
      return `renew lease ${command.lease}`;
    case 'revoke-lease':
      return `revoke lease ${command.lease}`;
    case 'acquire':
    case 'release':
      return `${command.type} the lock '${command.name}' with lease ${command.lease}`;
    case 'evict':
      return `take the lock '${command.name}' from its holder`;
    case 'set-lock-value':
      return `change the value of the lock '${command.name}'`;
    case 'set-limit': {
      const { prefix, size } = command;
      return `limit '${prefix}' to ${'bytes' in size ? sizeText(size.bytes) : `${size.percent} % of the quota`}`;
    }
    case 'remove-limit':
      return `remove the limit on '${command.prefix}'`;
  }
}

/** Names the first writes of an entry that has several. */
function describeList(first: readonly (KvCommand | null)[], count: number): string {
  const named = first.map((command) => {
    if (command?.type === 'txn') return `transaction (${describeBranch(command.success)})`;
    return command !== null && 'key' in command ? describeBranch([command]) : 'unknown';
  });
  const others = count - named.length;
  return `batch: ${named.join(', ')}${others === 0 ? '' : ` and ${others} more`}`;
}

function describeBranch([first, ...others]: readonly { type: string; key: string }[]): string {
  if (first === undefined) return 'nothing';
  return `${first.type} '${first.key}'${others.length === 0 ? '' : ` and ${others.length} more`}`;
}

/** The keys or the lock of the first commands of an entry. @param count the number of all its commands */
function subjectOf(
  kind: string,
  first: readonly (KvCommand | null)[],
  count = 1,
): LogEntry['subject'] {
  const names = [...new Set(first.flatMap(namesOf))];
  const named = names.slice(0, 3);
  return { kind, names: named, more: count > first.length || names.length > named.length };
}

function namesOf(command: KvCommand | null): string[] {
  if (command === null) return [];
  if (command.type === 'txn') return [...command.success, ...command.failure].map(({ key }) => key);
  if ('key' in command) return [command.key];
  if (command.type === 'set-limit' || command.type === 'remove-limit') return [command.prefix];
  return 'name' in command ? [command.name] : [];
}
