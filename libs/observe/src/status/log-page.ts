import type { LogEntry, LogPage } from '@quorate/contract';
import type { LoggedEntry, RaftNode } from '@quorate/raft';
import { describeMembers } from '../events/describe-members.js';
import { decodeCommand, KvCommandError } from '@quorate/kv';
import { preview } from './preview.js';

const DEFAULT_LIMIT = 100;

/** The entries of a node's log, committed or not. Without `from`, the latest ones. */
export function logPage(
  { log, status }: Pick<RaftNode<unknown>, 'log' | 'status'>,
  { from, limit = DEFAULT_LIMIT }: { readonly from?: number; readonly limit?: number },
): LogPage {
  const { firstIndex, lastIndex, commitIndex } = status;
  const latest = Math.max(0, lastIndex - limit + 1);
  const entries = log.entries(from ?? latest, limit).map(logEntry);
  return { firstIndex, lastIndex, commitIndex, entries };
}

/** Converts a log entry for REST, and decodes its command. */
export function logEntry(entry: LoggedEntry): LogEntry {
  const { index, term, type, bytes, command, configuration } = entry;
  return {
    index,
    term,
    type: type === 'noop' ? 'no-op' : type,
    bytes,
    command: command === null ? null : storeCommand(command),
    text: configuration === null ? null : describeMembers(configuration),
  };
}

/** Returns null for a command that a later version of this program has written. */
function storeCommand(data: Uint8Array): LogEntry['command'] {
  try {
    const command = decodeCommand(data);
    switch (command.type) {
      case 'set':
        return { operation: 'set', key: command.key, preview: preview(command.value) };
      case 'remove':
        return { operation: 'remove', key: command.key, preview: null };
      case 'remove-prefix':
        return { operation: 'remove-prefix', key: command.prefix, preview: null };
    }
  } catch (error) {
    if (error instanceof KvCommandError) return null;
    throw error;
  }
}
