import type { Condition, Tags } from './json-command.js';

/** @param found the index of the entry that last wrote the key; null if the key does not exist */
export function isMet(condition: Condition, found: number | null): boolean {
  if ('index' in condition) return found === condition.index;
  const { match, noneMatch } = condition;
  const isAmong = (tags: Tags) => found !== null && (tags === '*' || tags.includes(found));
  return (
    (match === undefined || isAmong(match)) && (noneMatch === undefined || !isAmong(noneMatch))
  );
}
