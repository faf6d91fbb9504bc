/** The limits that follow from the attributes of the members. They decide the results of commands, so a change needs a new feature. */
import type { LimitSize } from '@quorate/contract';
import type { Configuration } from '@quorate/raft';
import { z } from 'zod';
import { StoredLimitSize } from '../json-command.js';
import { limitsFeature } from '../kv-command.js';
import { limitBytesOf } from './prefix-limits.js';

const Published = z.array(z.tuple([z.string().min(1), StoredLimitSize]));

/** The attributes with which a member publishes its option `limits`. */
export function limitAttributes(limits: ReadonlyMap<string, LimitSize>): Record<string, string> {
  return limits.size === 0 ? {} : { prefixLimits: JSON.stringify([...limits]) };
}

/**
 * For each prefix that any member names, the smallest size. No member's start undoes what another member has published, so
 * two releases of an application cannot make a limit go back and forth.
 */
export function optionLimitsOf(
  { members, outgoing, features = [] }: Configuration,
  quotaBytes: number,
): Map<string, LimitSize> {
  const smallest = new Map<string, LimitSize>();
  if (!features.includes(limitsFeature)) return smallest;
  for (const { attributes } of [...members, ...(outgoing ?? [])]) {
    for (const [prefix, size] of publishedIn(attributes.prefixLimits)) {
      const other = smallest.get(prefix);
      const isSmaller = !other || limitBytesOf(size, quotaBytes) < limitBytesOf(other, quotaBytes);
      if (isSmaller) smallest.set(prefix, size);
    }
  }
  return smallest;
}

/** An attribute that cannot be read names no limit, because it must not stop every member. */
function publishedIn(attribute = '[]'): z.infer<typeof Published> {
  try {
    return Published.parse(JSON.parse(attribute));
  } catch {
    return [];
  }
}
