/** Gives the state the fields that a release has added to its initial state, each once. */
import { RaftError } from '@quorate/raft';
import {
  copy,
  type Fields,
  isScalar,
  itemsOf,
  kindOf,
  setField,
  warnOnce,
} from '@quorate/raft/typed-support';
import { final } from '../calls.js';
import type { Definition } from '../definition.js';
import type { StoredState } from '../stored-state.js';
import { type NewShape, newShapes } from './nested-fields.js';
import { returningFields } from './removed-fields.js';

interface Release {
  readonly definition: Definition;
  readonly stored: StoredState;
}

export function hasNewFields(release: Release): boolean {
  return newTopFields(release).length > 0 || dueShapes(release.stored.root, release).length > 0;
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
  return [
    ...stored.newFields(definition.initial),
    ...returning.map(({ mark }) => mark),
    ...addNested(dueShapes(view, release)),
  ];
}

/**
 * The same for the nested fields, once the view has had the last migration of the release.
 * @throws Error if the view lacks a top-level field, which the release would read as undefined
 */
export function addAfterMigrations(view: unknown, { definition, stored }: Release): string[] {
  const names = kindOf(definition.initial) === 'Object' ? Object.keys(definition.initial) : [];
  const missing = names.find((name) => !Object.hasOwn(view as object, name));
  if (missing !== undefined) {
    throw new Error(
      `the state then lacks the field ${missing}, which the initial state has. Set that field in this migration, or remove it from the initial state`,
    );
  }
  return addNested(newShapes(view, definition, stored.fields ?? new Set(), true));
}

export function firstShapes(definition: Definition): string[] {
  return newShapes(definition.initial, definition, new Set()).map(({ text }) => text);
}

/** The error of a release that replaces a nested field without a migration. Otherwise null. */
export function missingMigration(release: Release): RaftError | null {
  const shape = dueShapes(release.stored.root, release).find((one) => one.replaced !== undefined);
  if (shape === undefined) return null;
  const nameOf = (field?: string) => [...shape.path, field].join('.');
  const message =
    `the initial state adds ${nameOf(shape.added[0])} and removes ${nameOf(shape.replaced)}, ` +
    'which needs a migration. Nothing was changed. Add one, which may be empty if no value has ' +
    'to move. If instead these keys differ at each start, as random ids do, remove them from ' +
    'the initial state, and create such entries in an action. The stored entries are kept.';
  return new RaftError('migration-failed', message, final);
}

/**
 * Whether the initial values that the log lacks are only such as 0, '', null and empty
 * collections. Any other value may come from chance or the clock, and differ between replicas.
 */
export function lacksOnlyBlanks(release: Release): boolean {
  const { definition, stored } = release;
  const { initial } = definition;
  if (stored.fields === null) return areBlank([initial]);
  return areBlank([
    ...newTopFields(release).map((name) => (initial as Fields)[name]),
    ...dueShapes(stored.root, release).flatMap((one) => one.added.map((name) => one.initial[name])),
  ]);
}

function areBlank(given: readonly unknown[]): boolean {
  // A Set also iterates over what is added meanwhile, and visits each object of a cycle once.
  const values = new Set(given);
  for (const value of values) {
    if (kindOf(value) === 'Object') {
      for (const field of Object.values(value as Fields)) values.add(field);
    } else if (isScalar(value) ? Boolean(value) : itemsOf(value as object).length > 0) return false;
  }
  return true;
}

function newTopFields({ definition, stored }: Release): string[] {
  const returning = returningFields(stored.fields, definition).map(({ name }) => name);
  return [...stored.newFields(definition.initial), ...returning];
}

function addNested(shapes: readonly NewShape[]): string[] {
  const possible = shapes.filter(({ replaced }) => replaced === undefined);
  for (const { path, initial, target, added, withheld } of possible) {
    if (withheld !== undefined) {
      warnOnce(
        `The state does not get ${[...path, withheld].join('.')} from its initial state, because an action may have deleted it. If the state needs it, add it in a migration.`,
      );
    }
    for (const name of added) setField(target, name, copy(initial[name], name));
  }
  return possible.map(({ text }) => text);
}

/** None while the log holds calls, or the state has other migrations than this program. */
function dueShapes(state: unknown, { definition, stored }: Release): NewShape[] {
  if (stored.history?.migration.done !== definition.lastMigration) return [];
  return newShapes(state, definition, stored.fields ?? new Set());
}
