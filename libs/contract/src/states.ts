import { z } from 'zod';
import { Index } from './numbers.js';
import { text } from './parameters.js';

const Count = z.number().int().nonnegative();

/** A named state of an application. */
export const StateSummary = z.object({
  name: z.string(),
  /** What it counts towards the quota. */
  bytes: Count,
  /** The index of the last entry that has changed the state. */
  index: Index,
  /** The number of its last migration; 0 if it has had none. */
  migration: Count,
});
export type StateSummary = z.infer<typeof StateSummary>;

/** `GET /states`, in the order of their names. */
export const StateList = z.object({ items: z.array(StateSummary) });
export type StateList = z.infer<typeof StateList>;

export const StateValueKind = z.enum([
  'object',
  'array',
  'map',
  'set',
  'date',
  'bytes',
  'string',
  'number',
  'bigint',
  'boolean',
  'null',
  'undefined',
]);
export type StateValueKind = z.infer<typeof StateValueKind>;

/** One value in a state, without its children. */
export const StateValue = z.object({
  /** For the parameter `path`. */
  path: z.string(),
  kind: StateValueKind,
  /** The number of children, characters or bytes; null for the other kinds. */
  size: Count.nullable(),
  /** One line, or the beginning of a string. It ends with `…` if it was cut. */
  preview: z.string(),
});
export type StateValue = z.infer<typeof StateValue>;

export const StateChild = z.object({
  /** The name of a field, the position in an array or a Set, or the preview of a key of a Map. */
  key: z.string(),
  /** Leads to the key itself if it is an object; otherwise null. */
  keyPath: z.string().nullable(),
  ...StateValue.shape,
});
export type StateChild = z.infer<typeof StateChild>;

/** `GET /states/{name}`: one value, with a page of its children. */
export const StateLevel = z.object({
  /** The index of the last entry that has changed the state. Pages with different indexes can overlap or leave gaps. */
  index: Index,
  ...StateValue.shape,
  children: z.array(StateChild),
  /** `start` of the next page; null on the last one. */
  next: Count.nullable(),
});
export type StateLevel = z.infer<typeof StateLevel>;

export const StatePath = z.object({ name: text() });
export type StatePath = z.infer<typeof StatePath>;
