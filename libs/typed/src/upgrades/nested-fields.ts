/**
 * Finds the fields that a release has added below the top of its initial state. For that,
 * `StoredState.fields` also holds the shape of each plain object there, as JSON.
 */
import { type Fields, kindOf } from '@quorate/raft/typed-support';
import type { Definition } from '../definition.js';

/** Each shape repeats its path, so a long chain of objects would fill the log. */
const maxDepth = 16;
const shapeMark = '\0';

type Path = readonly string[];

/** The names of an object in the initial state of a release, and the last migration of that release. */
type Shape = readonly [path: Path, names: readonly string[], migration: number];

/** An object of the initial state whose shape the log lacks. */
export interface NewShape {
  readonly text: string;
  readonly path: Path;
  readonly initial: Fields;
  readonly target: Fields;
  readonly added: readonly string[];
  /** A missing field that is not added, because an action may have deleted it. */
  readonly withheld?: string | undefined;
  /**
   * A field that the release has removed beside the added ones, without a migration. It may have
   * been renamed, or the names may be data, such as a random id. Then nothing can be added.
   */
  readonly replaced?: string | undefined;
}

/** @param isMigrating whether the state has just had the last migration of this release */
export function newShapes(
  state: unknown,
  definition: Definition,
  fields: ReadonlySet<string>,
  isMigrating = false,
): NewShape[] {
  const logged = loggedShapes(fields);
  const shapes: NewShape[] = [];
  const seen = new Set<unknown>();

  const differenceOf = (path: Path, names: readonly string[], target: Fields) => {
    const earlier = logged.get(JSON.stringify(path)) ?? [];
    const [, lastNames = [], lastMigration] = earlier.at(-1) ?? [];
    // A name that no release has had since the last migration is new again.
    const known = namesIn(earlier.filter(([, , migration]) => migration === lastMigration));
    const missing = names.filter((name) => !known.has(name) && !Object.hasOwn(target, name));
    if (missing.length === 0) return { added: missing };
    if (lastMigration === definition.lastMigration) {
      return { added: missing, replaced: lastNames.find((name) => !names.includes(name)) };
    }
    // No shape describes this object: an action has created it, or the log is older than shapes.
    if (!isMigrating) return withoutDeleted(missing, new Set(missing));
    if (earlier.length > 0) return { added: missing };
    // The migration may have moved the object here, from a path that this release no longer has.
    const former = [...logged.values()].flat().filter(([from]) => !has(definition.initial, from));
    return withoutDeleted(missing, namesIn(former));
  };

  const visit = (path: Path, initial: unknown, target: unknown) => {
    if (!isFields(initial) || !isFields(target) || seen.has(target)) return;
    seen.add(target);
    const names = Object.keys(initial);
    const text =
      shapeMark + JSON.stringify([path, names, definition.lastMigration] satisfies Shape);
    const isNew = path.length > 0 && !fields.has(text);
    const difference = isNew ? differenceOf(path, names, target) : { added: [] };
    if (isNew) shapes.push({ text, path, initial, target, ...difference });
    if (path.length === maxDepth) return;
    const added = new Set(difference.added);
    for (const name of names) {
      if (Object.hasOwn(target, name)) visit([...path, name], initial[name], target[name]);
      else if (added.has(name)) visit([...path, name], initial[name], initial[name]);
    }
  };
  visit([], definition.initial, state);
  return shapes;
}

/** A field that an action has deleted must stay deleted, so this leaves out each that may be one. */
function withoutDeleted(missing: string[], doubtful: ReadonlySet<string>) {
  return {
    added: missing.filter((name) => !doubtful.has(name)),
    withheld: missing.find((name) => doubtful.has(name)),
  };
}

/** By the JSON of their paths, the oldest first. */
function loggedShapes(fields: ReadonlySet<string>): Map<string, Shape[]> {
  const shapes = [...fields]
    .filter((text) => text.startsWith(`${shapeMark}[[`))
    .map((text) => JSON.parse(text.slice(1)) as Shape);
  return Map.groupBy(shapes, ([path]) => JSON.stringify(path));
}

function namesIn(shapes: readonly Shape[]): Set<string> {
  return new Set(shapes.flatMap(([, names]) => names));
}

/** Whether the path leads to a plain object. */
function has(value: unknown, [name, ...rest]: Path): boolean {
  if (!isFields(value)) return false;
  return name === undefined || (Object.hasOwn(value, name) && has(value[name], rest));
}

function isFields(value: unknown): value is Fields {
  return kindOf(value) === 'Object';
}
