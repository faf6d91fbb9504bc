import type { LogEntry } from '@quorate/contract';
import type { KvCommand } from '@quorate/kv';

/** The keys or the lock of the first commands of an entry. @param count the number of all its commands */
export function subjectOf(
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
  return 'name' in command ? [command.name] : [];
}
