/**
 * A field at the top that a migration has removed is a new field again for later releases. `StoredState.fields` never loses
 * a name, so it gets one mark for the removal, and one for the return.
 */
import type { Definition } from '../definition.js';

const [removed, returned] = ['\0removed', '\0returned'];

/** The name of the field, and the last migration of the release that lacks it. */
type Removal = readonly [name: string, migration: number];

/** @param names of the fields that a migration of this release has deleted */
export function marksOfRemovals(names: readonly string[], definition: Definition): string[] {
  return names
    .filter((name) => !Object.hasOwn(definition.initial, name))
    .map((name) => removed + JSON.stringify([name, definition.lastMigration] satisfies Removal));
}

/** A release from before the removal has the field too, but does not bring it back. */
export function returningFields(
  fields: ReadonlySet<string> | null,
  { initial, lastMigration }: Definition,
): { name: string; mark: string }[] {
  return [...(fields ?? [])].flatMap((text) => {
    if (!text.startsWith(`${removed}["`)) return [];
    const json = text.slice(removed.length);
    const [name, migration] = JSON.parse(json) as Removal;
    const mark = returned + json;
    const isDue = lastMigration >= migration && Object.hasOwn(initial, name) && !fields?.has(mark);
    return isDue ? [{ name, mark }] : [];
  });
}
