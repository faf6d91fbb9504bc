import type { CommandEffect, LogEntry } from '@quorate/contract';
import { visible } from '../../../text/visible.js';

/** Another reason is shown as its code. */
const reasons: Partial<Record<string, string>> = {
  'condition-failed': 'its condition failed',
  'lock-lost': 'its fencing token no longer holds the lock',
  'quota-exceeded': 'the store or a prefix was full',
  repeat: 'it is a retry of an earlier write, which is applied only once',
  'not-found': 'its key, lease or lock did not exist',
  'nothing-to-change': 'it had nothing to change',
  'lease-not-found': 'its lease had ended',
  'lock-held': 'another client held the lock',
  'session-expired': 'its session had ended',
  'key-reused': 'another write had used its idempotency key',
  outdated: 'the state had changed meanwhile, or its fencing token no longer held the lock',
};

const branches = {
  success: 'The conditions held, so the first branch ran.',
  failure: 'A condition failed, so the “else” branch ran.',
};

const why = ({ reason = '' }: CommandEffect) => reasons[reason] ?? reason;

/** How many commands of an entry are known to have had no effect. */
export function withoutEffect(entry: LogEntry | null): 'none' | 'some' | 'all' {
  if (!entry?.effects?.some(({ changed }) => !changed)) return 'none';
  return entry.effects.some(({ changed }) => changed) ? 'some' : 'all';
}

/** A line for the entry, and one for each refused write of a batch that the node has named. */
export function describeEffects(effects: readonly CommandEffect[]): string {
  const [only] = effects;
  if (only && effects.length === 1) {
    if (!only.changed) return `No effect: ${why(only)}.`;
    return only.branch ? branches[only.branch] : 'It took effect.';
  }
  const refused = effects.filter(({ changed }) => !changed);
  if (refused.length === 0) return `All ${effects.length} writes took effect.`;
  const named = refused.flatMap((one) =>
    one.key === undefined ? [] : `'${visible(one.key)}': ${why(one)}.`,
  );
  return [`${refused.length} of ${effects.length} writes had no effect.`, ...named].join('\n');
}
