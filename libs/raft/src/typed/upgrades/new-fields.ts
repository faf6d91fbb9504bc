/**
 * Gives the state the fields that a release has added to its initial state, each once. For that, `StoredState.fields` also
 * holds the shape of each plain object below the top: the JSON of its path and its names. To version 0.2, a shape is the
 * name of a field that it does not have.
 */
import { warnOnce } from '../../node/mistakes.js';
import { copy } from '../../values/copy.js';
import { type Fields, kindOf, setField } from '../../values/kinds.js';
import type { Definition } from '../definition.js';
import type { StoredState } from '../stored-state.js';

/** Each shape repeats its path, so a long chain of objects would fill the log. */
const maxDepth = 16;
const shapeMark = '\0';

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
  return dueShapes(stored.root, release).length > 0;
}

/** Changes a view of the state. Returns the entries for `Change.fields`. */
export function addNewFields(view: unknown, release: Release): string[] {
  const { definition, stored } = release;
  stored.addNewFields(view, definition.initial);
  const shapes = dueShapes(view, release);
  for (const { initial, target, added } of shapes) {
    for (const name of added) setField(target, name, copy(initial[name], name));
  }
  return [...stored.newFields(definition.initial), ...shapes.map(({ text }) => text)];
}

export function firstShapes(initial: object): string[] {
  return newShapes(initial, initial, new Set()).map(({ text }) => text);
}

/** None while the log holds calls. None before the last migration either, so that migrations find these fields missing. */
function dueShapes(state: unknown, { definition, stored }: Release): NewShape[] {
  if (stored.history?.migration.done !== definition.lastMigration) return [];
  return newShapes(state, definition.initial, stored.fields ?? new Set());
}

function newShapes(state: unknown, initialState: object, fields: ReadonlySet<string>): NewShape[] {
  const logged = loggedShapes(fields);
  const shapes: NewShape[] = [];
  const seen = new Set<unknown>();
  const visit = (path: readonly string[], initial: unknown, target: unknown) => {
    if (!isFields(initial) || !isFields(target) || seen.has(target)) return;
    seen.add(target);
    const names = Object.keys(initial);
    const text = shapeMark + JSON.stringify([path, names]);
    const present = (name: string) => Object.hasOwn(target, name);
    let added: string[] | null = [];
    if (path.length > 0 && !fields.has(text)) {
      const earlier = logged.get(JSON.stringify(path));
      added = namesToAdd(path, initial, earlier, present);
      if (added !== null) shapes.push({ text, initial, target, added });
    }
    if (path.length === maxDepth) return;
    for (const name of names) {
      if (present(name)) visit([...path, name], initial[name], target[name]);
      else if (added?.includes(name)) visit([...path, name], initial[name], initial[name]);
    }
  };
  visit([], initialState, state);
  return shapes;
}

/** null if the shape must not be logged. */
function namesToAdd(
  path: readonly string[],
  initial: Fields,
  earlier: readonly (readonly string[])[] | undefined,
  isPresent: (name: string) => boolean,
): string[] | null {
  const known = new Set(earlier?.flat());
  const missing = Object.keys(initial).filter((name) => !known.has(name) && !isPresent(name));
  // Otherwise the names may be data, such as a random id, of which each start would add another.
  const hasOnlyGrown = earlier?.at(-1)?.every((name) => Object.hasOwn(initial, name));
  if (hasOnlyGrown === true || missing.length === 0) return missing;
  const reason =
    earlier === undefined ? 'an action may have deleted it' : 'it may replace another field';
  warnOnce(
    `The state does not get ${[...path, missing[0]].join('.')} from its initial state, because ${reason}. If the state needs it, add it in a migration.`,
  );
  return earlier === undefined ? [] : null;
}

/** The lists of names by the JSON of their path, the oldest first. */
function loggedShapes(fields: ReadonlySet<string>): Map<string, string[][]> {
  const shapes = new Map<string, string[][]>();
  for (const text of fields) {
    if (!text.startsWith(`${shapeMark}[[`)) continue;
    const [path, names] = JSON.parse(text.slice(1)) as [string[], string[]];
    const key = JSON.stringify(path);
    shapes.set(key, [...(shapes.get(key) ?? []), names]);
  }
  return shapes;
}

function isFields(value: unknown): value is Fields {
  return kindOf(value) === 'Object';
}
