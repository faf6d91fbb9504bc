import { z } from 'zod';
import { Index, Term } from './numbers.js';
import { text } from './parameters.js';

const Count = z.number().int().nonnegative();

/** A named state of an application. */
export const StateSummary = z.object({
  /** The name under which the application registered the state. */
  name: z.string(),
  /** What the state counts towards the quota. */
  bytes: Count,
  /** The index of the last entry that has changed the state. */
  index: Index,
  /** The number of its last migration; 0 if it has had none. */
  migration: Count,
});
export type StateSummary = z.infer<typeof StateSummary>;

/** `GET /states`, in the order of their names. */
export const StateList = z.object({
  /** The typed states that your token may read, sorted by name. */
  items: z.array(StateSummary),
});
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
  /**
   * Pass this as `path` to read the value. It is a JSON Pointer, in which a Map's string keys work
   * like fields, and `~=7` is a Map's integer key 7. Other keys, and the items of a Set, are
   * addressed by position (`~@3`), which can shift when the state changes.
   */
  path: z.string(),
  /** The JavaScript type of the value. */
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
  /** The path of the Map key itself if that key is an object; otherwise null. */
  keyPath: z.string().nullable(),
  ...StateValue.shape,
});
export type StateChild = z.infer<typeof StateChild>;

/** `GET /states/{name}`: one value, with a page of its children. */
export const StateLevel = z.object({
  /** The index of the last entry that has changed the state. Pages with different indexes can overlap or leave gaps. */
  index: Index,
  ...StateValue.shape,
  /** One page of the value's fields or items. */
  children: z.array(StateChild),
  /** `start` of the next page; null on the last one. */
  next: Count.nullable(),
});
export type StateLevel = z.infer<typeof StateLevel>;

/** One log entry that has changed a state. Its texts are for people, and end with `…` if they were cut. */
export const StateHistoryEntry = z.object({
  /** Index of the log entry. The log records no wall-clock times. */
  index: Index,
  /** Term of the log entry. */
  term: Term,
  /** The node on which the actions ran. */
  replica: z.string(),
  /**
   * What caused the change. `fields` adds the new fields of a release. A `large` change has more
   * than 1 MiB, and comes without details.
   */
  kind: z.enum(['actions', 'initial', 'migration', 'fields', 'large']),
  /** At most 50 of `callCount` calls. They ran as one batch, so the log does not say which of them made which change. */
  calls: z.array(
    z.object({
      /** The name of the action. */
      action: z.string(),
      /** The call's arguments, as text of at most 300 characters. */
      arguments: z.string(),
      /** The call's result, as text of at most 300 characters; null if there is none. */
      result: z.string().nullable(),
    }),
  ),
  /** Number of calls in the entry. */
  callCount: Count,
  /** What calls with an idempotency key threw. The log has neither their names nor other calls that threw. */
  errors: z.array(z.string()),
  /** At most 50 of `changeCount` changes. */
  changes: z.array(
    z.object({
      /** The path of the changed value. In an array, it refers to a position, not to an item. */
      path: z.string(),
      /** `added` is for a Set. A `shifted` array has lost `value` items at its front. `unknown` is a change of any kind. */
      type: z.enum(['set', 'added', 'removed', 'shifted', 'unknown']),
      /** The new value, as text of at most 300 characters; null if there is none to show. */
      value: z.string().nullable(),
    }),
  ),
  /** Number of changes in the entry. */
  changeCount: Count,
});
export type StateHistoryEntry = z.infer<typeof StateHistoryEntry>;

/** `GET /states/{name}/history`, newest first. */
export const StateHistory = z.object({
  /** At most 20 log entries, newest first. Calls that changed nothing are not logged. */
  items: z.array(StateHistoryEntry),
  /** `from` of the next page; null on the last one. A page can be empty and still have a next one. */
  next: Index.nullable(),
  /** Whether older changes are only in a snapshot. */
  isCompacted: z.boolean(),
});
export type StateHistory = z.infer<typeof StateHistory>;

export const StatePath = z.object({ name: text() });
export type StatePath = z.infer<typeof StatePath>;
