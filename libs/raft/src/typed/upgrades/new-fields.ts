/**
 * Gives the state the fields that a release has added to its initial state, each once. For that, `StoredState.fields` also
 * holds the shape of each plain object below the top, as JSON.
 */
import { warnOnce } from '../../warn-once.js';
import { copy } from '../../values/copy.js';
import { type Fields, kindOf, setField } from '../../values/kinds.js';
import type { Definition } from '../definition.js';
import type { StoredState } from '../stored-state.js';
import { returningFields } from './removed-fields.js';

/** Each shape repeats its path, so a long chain of objects would fill the log. */
const maxDepth = 16;
const shapeMark = '\0';

/** The names of an object in the initial state of a release, and the last migration of that release. */
type Shape = readonly [path: readonly string[], names: readonly string[], migration: number];

interface Release {
  readonly definition: Definition;
  readonly stored: StoredState;
}

/** An object of the initial state whose shape the log lacks. */
interface NewShape {
  readonly text: string;
  readonly initial: Fields;
  readonly target: Fields;
  readonly added: readonly string[];
}

export function hasNewFields(release: Release): boolean {
  const { definition, stored } = release;
  if (stored.newFields(definition.initial).length > 0) return true;
  if (returningFields(stored.fields, definition).length > 0) return true;
  return dueShapes(stored.root, release).length > 0;
}

/** Changes a view of the state. Returns the entries for `Change.fields`. */
export function addNewFields(view: unknown, release: Release): string[] {
  const { definition, stored } = release;
  const returning = returningFields(stored.fields, definition);
  stored.addNewFields(
    view,
    definition.initial,
    returning.map(({ name }) => name),
  );
  const shapes = dueShapes(view, release);
  for (const { initial, target, added } of shapes) {
    for (const name of added) setField(target, name, copy(initial[name], name));
  }
  return [
    ...stored.newFields(definition.initial),
    ...returning.map(({ mark }) => mark),
    ...shapes.map(({ text }) => text),
  ];
}

export function firstShapes(definition: Definition): string[] {
  return newShapes(definition.initial, definition, new Set()).map(({ text }) => text);
}

/** None while the log holds calls, or the state has other migrations than this program. */
function dueShapes(state: unknown, { definition, stored }: Release): NewShape[] {
  if (stored.history?.migration.done !== definition.lastMigration) return [];
  return newShapes(state, definition, stored.fields ?? new Set());
}

function newShapes(
  state: unknown,
  definition: Definition,
  fields: ReadonlySet<string>,
): NewShape[] {
  const logged = loggedShapes(fields);
  const shapes: NewShape[] = [];
  const seen = new Set<unknown>();
  const visit = (path: readonly string[], initial: unknown, target: unknown) => {
    if (!isFields(initial) || !isFields(target) || seen.has(target)) return;
    seen.add(target);
    const names = Object.keys(initial);
    const shape: Shape = [path, names, definition.lastMigration];
    const text = shapeMark + JSON.stringify(shape);
    let added: string[] | null = null;
    if (path.length > 0 && !fields.has(text)) {
      added = namesToAdd(shape, logged.get(JSON.stringify(path)) ?? [], target);
      if (added !== null) shapes.push({ text, initial, target, added });
    }
    if (path.length === maxDepth) return;
    for (const name of names) {
      if (Object.hasOwn(target, name)) visit([...path, name], initial[name], target[name]);
      else if (added?.includes(name)) visit([...path, name], initial[name], initial[name]);
    }
  };
  visit([], definition.initial, state);
  return shapes;
}

/** null if the shape must not be logged. */
function namesToAdd(
  [path, names, migration]: Shape,
  earlier: readonly Shape[],
  target: Fields,
): string[] | null {
  const [, lastNames = [], lastMigration] = earlier.at(-1) ?? [];
  // A name that no release has had since the last migration is new again.
  const known = new Set(
    earlier.flatMap(([, itsNames, itsMigration]) =>
      itsMigration === lastMigration ? itsNames : [],
    ),
  );
  const missing = names.filter((name) => !known.has(name) && !Object.hasOwn(target, name));
  // A migration may have moved another object to this path, and a stored state may have no shapes.
  const isComparable = lastMigration === migration;
  // Otherwise the names may be data, such as a random id, of which each start would add another.
  const hasOnlyGrown = new Set([...names, ...lastNames]).size === names.length;
  if (missing.length === 0 || (isComparable && hasOnlyGrown)) return missing;
  const reason = isComparable ? 'it may replace another field' : 'an action may have deleted it';
  warnOnce(
    `The state does not get ${[...path, missing[0]].join('.')} from its initial state, because ${reason}. If the state needs it, add it in a migration.`,
  );
  return isComparable ? null : [];
}

/** By the JSON of their paths, the oldest first. */
function loggedShapes(fields: ReadonlySet<string>): Map<string, Shape[]> {
  const shapes = new Map<string, Shape[]>();
  for (const text of fields) {
    if (!text.startsWith(`${shapeMark}[[`)) continue;
    const shape = JSON.parse(text.slice(1)) as Shape;
    const key = JSON.stringify(shape[0]);
    shapes.set(key, [...(shapes.get(key) ?? []), shape]);
  }
  return shapes;
}

function isFields(value: unknown): value is Fields {
  return kindOf(value) === 'Object';
}
