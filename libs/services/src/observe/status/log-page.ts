import type { LogEntry, LogPage } from '@quorate/contract';
import type { LoggedEntry, RaftNode } from '@quorate/raft';
import { describeMembers } from '../events/describe-members.js';
import { decodeCommand, type KvCommand, KvCommandError } from '@quorate/kv';
import { describeCommand, describeList } from './describe-command.js';
import { preview } from './preview.js';
import { subjectOf } from './subject.js';

const DEFAULT_LIMIT = 100;
/** Commands of a list that are decoded. */
const NAMED_WRITES = 3;

/** Describes a command of a named state as `name: actions`. The playground has none, and does not load their code. */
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
  const { index, term, type, bytes } = entry;
  const blank = { command: null, text: null };
  const content = contentOf(entry, describeState);
  return { index, term, type: type === 'noop' ? 'no-op' : type, bytes, ...blank, ...content };
}

function contentOf(
  { configuration, commands, command: data }: LoggedEntry,
  describeState?: DescribeState,
): Partial<LogEntry> {
  if (configuration) return { text: describeMembers(configuration) };
  if (commands) {
    const first = commands.slice(0, NAMED_WRITES).map(decoded);
    const subject = subjectOf('batch', first, commands.length);
    return { text: describeList(first, commands.length), subject };
  }
  const ofState = data && describeState?.(data);
  if (ofState) {
    const actions = ofState.slice(ofState.indexOf(': ') + 2);
    return { text: ofState, subject: { kind: 'state', names: [actions], more: false } };
  }
  const command = data && decoded(data);
  if (command === null) return {};
  const operation = keyOperation(command);
  const text = describeCommand(command);
  return operation
    ? { command: operation, text }
    : { text, subject: subjectOf(command.type, [command]) };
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
