import type { KvCommand } from '@quorate/kv';

/** What the field `command` of a log entry does not show. null if it shows everything. */
export function describeCommand(command: KvCommand): string | null {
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
  }
}

/** Names the first writes of an entry that has several. */
export function describeList(first: readonly (KvCommand | null)[], count: number): string {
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
