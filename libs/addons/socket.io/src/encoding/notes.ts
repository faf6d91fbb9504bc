// A message is JSON, with a note on the values that JSON has changed, such as a Date or a Set.
// A reader restores those values from the note. A reader that ignores the note still gets the JSON.

import { QuorateError } from '@quorate/client';
import { checkJson, tagOf } from '@quorate/client/internals';
import { codecs } from './codecs.js';

type Key = string | number;

/** How to restore a value from its JSON. */
export interface Note {
  /** The notes of those fields or items that need one. */
  readonly fields?: readonly (readonly [Key, Note])[] | undefined;
  /** The name of the value's codec. */
  readonly type?: string;
  readonly content?: unknown;
  /** The content is JSON too, so it may need a note of its own. */
  readonly contentNote?: Note | undefined;
}

/**
 * Returns undefined if the value needs no note. An instance of an application's class needs none:
 * it arrives as the result of its `toJSON`, or as a plain object with its fields.
 * @param omitsFunctions whether functions and symbols may be lost, as on their way to any browser
 * @throws QuorateError `invalid-argument` if a part of the value cannot be restored
 */
export function noteOf(root: unknown, omitsFunctions: boolean): Note | undefined {
  const ancestors = new Set<unknown>();

  /** @param field the name of the nearest field, for an error message */
  function visit(value: unknown, field: string): Note | undefined {
    if (value === null || isJsonPrimitive(value) || Buffer.isBuffer(value)) return undefined;
    if (typeof value === 'function' || typeof value === 'symbol') {
      return omitsFunctions ? undefined : reject(`a ${typeof value}`, field);
    }
    if (ancestors.has(value)) reject('a circular reference', field);
    ancestors.add(value);
    const note = visitContent(value, field);
    ancestors.delete(value);
    return note;
  }

  function visitContent(value: unknown, field: string): Note | undefined {
    const type = value instanceof Error ? 'Error' : tagOf(value);
    const codec = codecs.get(type);
    if (codec === undefined) {
      if (isOpaque(value as object)) reject(`a ${(value as object).constructor.name}`, field);
      const fields = visitFields(value as object, field);
      return fields && { fields };
    }
    const fields = type === 'Error' ? visitFields(value as object, field) : undefined;
    const content = codec.contentOf?.(value);
    const contentNote = content === undefined ? undefined : visit(content, field);
    return { fields, type, content, contentNote };
  }

  function visitFields(holder: object, field: string): Note['fields'] {
    const isList = Array.isArray(holder);
    const hasMethods = !isList && isInstance(holder);
    const fields: [Key, Note][] = [];
    for (const [key, value] of isList ? holder.entries() : Object.entries(holder)) {
      if (hasMethods && typeof value === 'function') continue;
      const note = visit(serialFormOf(value, key), typeof key === 'string' ? key : field);
      if (note !== undefined) fields.push([key, note]);
    }
    return fields.length > 0 ? fields : undefined;
  }

  return visit(root, '');
}

/** Returns the value that the note describes. It changes the parsed JSON in place. */
export function restore(json: unknown, note: Note | undefined): unknown {
  if (note === undefined) return json;
  for (const [key, inner] of note.fields ?? []) {
    // A browser chooses the keys in an acknowledgement, so this must never reach a prototype.
    const value = restore(Object.getOwnPropertyDescriptor(json, key)?.value, inner);
    Object.defineProperty(json, key, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
  }
  const codec = codecs.get(note.type ?? '');
  return codec ? codec.restore(json, restore(note.content, note.contentNote)) : json;
}

/** Whether a value is a string, a boolean or a number that JSON holds exactly. */
export function isJsonPrimitive(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  return typeof value === 'string' || typeof value === 'boolean';
}

/** Calls an application's `toJSON`. That of a built-in type, such as Date, would lose the type. */
function serialFormOf(value: unknown, key: Key): unknown {
  const { toJSON, constructor } = (value ?? {}) as { toJSON?: unknown; constructor?: () => void };
  if (typeof toJSON !== 'function' || Buffer.isBuffer(value)) return value;
  const isBuiltIn = codecs.has(tagOf(value)) && constructor?.name === tagOf(value);
  return isBuiltIn ? value : toJSON.call(value, String(key));
}

function isInstance(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype !== null && Object.getPrototypeOf(prototype) !== null;
}

/** Whether a value has content, but not in fields: a BigInt, a Promise, or only private fields. */
function isOpaque(value: object): boolean {
  if (typeof value === 'bigint' || ArrayBuffer.isView(value)) return true;
  if (Array.isArray(value) || !isInstance(value) || Object.keys(value).length > 0) return false;
  try {
    checkJson(value);
    return false;
  } catch {
    return true;
  }
}

function reject(what: string, field: string): never {
  const problem = `The adapter for socket.io cannot send ${what} in the field '${field}' to other servers, so it has sent nothing. Remove that value, or convert it to plain data.`;
  throw new QuorateError('invalid-argument', problem);
}
