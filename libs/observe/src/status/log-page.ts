import type { LogEntry, LogPage } from '@quorate/contract';
import type { LoggedEntry, RaftNode } from '@quorate/raft';
import { describeMembers } from '../events/describe-members.js';
import { decodeCommand, type KvCommand, KvCommandError } from '@quorate/kv';
import { describeCommand, describeList } from './describe-command.js';
import { preview } from './preview.js';

const DEFAULT_LIMIT = 100;

/** Describes a command of a named state. The playground has none, and does not load their code. */
type DescribeState = (command: Uint8Array) => string | null;

/** The entries of a node's log, committed or not. Without `from`, the latest ones. */
export function logPage(
  { log, status }: Pick<RaftNode<unknown>, 'log' | 'status'>,
  { from, limit = DEFAULT_LIMIT }: { readonly from?: number; readonly limit?: number },
  describeState?: DescribeState,
): LogPage {
  const { firstIndex, lastIndex, commitIndex } = status;
  const latest = Math.max(0, lastIndex - limit + 1);
  const entries = log.entries(from ?? latest, limit).map((entry) => logEntry(entry, describeState));
  return { firstIndex, lastIndex, commitIndex, entries };
}

/** Converts a log entry for REST, and decodes its command. */
export function logEntry(entry: LoggedEntry, describeState?: DescribeState): LogEntry {
  const { index, term, type, bytes, configuration } = entry;
  const ofState = entry.command && (describeState?.(entry.command) ?? null);
  const command = ofState === null ? entry.command && decoded(entry.command) : null;
  const ofList = entry.commands && describeList(entry.commands, decoded);
  const text = command === null ? (ofList ?? ofState) : describeCommand(command);
  return {
    index,
    term,
    type: type === 'noop' ? 'no-op' : type,
    bytes,
    command: command && keyOperation(command),
    text: configuration === null ? text : describeMembers(configuration),
  };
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
