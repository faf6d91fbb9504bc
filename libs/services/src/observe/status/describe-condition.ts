import type { Check, Condition, KvCommand, Tags } from '@quorate/kv';
import { preview } from './preview.js';

/** Checks of a transaction that are described. */
const NAMED_CHECKS = 5;

/** What must be true of the keys for a command to run; undefined if it has no condition. */
export function describeCondition(command: KvCommand): string | undefined {
  if (command.type === 'txn') {
    const named = command.checks.slice(0, NAMED_CHECKS).map(describeCheck);
    const others = command.checks.length - named.length;
    return [...named, ...(others > 0 ? [`${others} more`] : [])].join(', and ') || undefined;
  }
  if (!('condition' in command) || command.condition === undefined) return undefined;
  return `'${command.key}' ${describeTags(command.condition)}`;
}

function describeTags(condition: Condition): string {
  if ('index' in condition) {
    return condition.index === null ? 'does not exist' : `was ${writtenBy([condition.index])}`;
  }
  const { match, noneMatch } = condition;
  return [
    match && (match === '*' ? 'exists' : `was ${writtenBy(match)}`),
    noneMatch && (noneMatch === '*' ? 'does not exist' : `was not ${writtenBy(noneMatch)}`),
  ]
    .filter(Boolean)
    .join(' and ');
}

function writtenBy(indexes: Exclude<Tags, '*'>): string {
  const named = indexes.slice(0, NAMED_CHECKS).join(' or ') || 'none';
  return `last written by entry ${named}${indexes.length > NAMED_CHECKS ? ' or …' : ''}`;
}

function describeCheck(check: Check): string {
  switch (check.type) {
    case 'index':
      return `'${check.key}' was ${writtenBy([check.index])}`;
    case 'exists':
      return `'${check.key}' ${check.exists ? 'exists' : 'does not exist'}`;
    case 'value': {
      const text = preview(check.value);
      return `'${check.key}' is ${text === null ? 'a given value' : `'${text}'`}`;
    }
    case 'at-least':
      return `'${check.key}' is at least ${check.atLeast}`;
    case 'fence':
      return `token ${check.token} holds the lock '${check.lock}'`;
  }
}
