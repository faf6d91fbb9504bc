import type { Condition, Tags } from './json-command.js';

/** Uses the form with one index where it can, because every program can apply that. */
export function conditionOf(match?: Tags, noneMatch?: Tags): Condition | undefined {
  if (match === undefined && (noneMatch === undefined || noneMatch === '*')) {
    return noneMatch && { index: null };
  }
  const [index, another] = match === '*' ? [] : (match ?? []);
  const isOneIndex = index !== undefined && another === undefined && noneMatch === undefined;
  return isOneIndex ? { index } : { match, noneMatch };
}

/** @param found the index of the entry that last wrote the key; null if the key does not exist */
export function isMet(condition: Condition, found: number | null): boolean {
  if ('index' in condition) return found === condition.index;
  const { match, noneMatch } = condition;
  const isAmong = (tags: Tags) => found !== null && (tags === '*' || tags.includes(found));
  return (
    (match === undefined || isAmong(match)) && (noneMatch === undefined || !isAmong(noneMatch))
  );
}
