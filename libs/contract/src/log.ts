import { z } from 'zod';
import { Index, Term } from './numbers.js';

/** What a command did when the node applied it. */
export const CommandEffect = z.object({
  /** Whether the command changed a key, a lease, a lock or a typed state. */
  changed: z.boolean(),
  /**
   * Why nothing changed: `not-found`, `nothing-to-change`, `repeat`, `outdated` (for a change to
   * typed state), or an error code. Later versions can add reasons.
   */
  reason: z.string().optional(),
  /** The branch that a transaction took. */
  branch: z.enum(['success', 'failure']).optional(),
  /** In a batch, the first ten writes without an effect name their key. */
  key: z.string().optional(),
});
export type CommandEffect = z.infer<typeof CommandEffect>;

/** One entry of a node's log. */
export const LogEntry = z.object({
  /** The entry's position in the log. */
  index: Index,
  /** The term of the leader that created the entry. */
  term: Term,
  /** Only a `command` reaches the store. Raft itself uses the other types. */
  type: z.enum(['command', 'no-op', 'configuration', 'session']),
  /** Size of the entry's data. */
  bytes: z.number().int(),
  /** The operation on the key-value store; null when the entry is no such command. */
  command: z
    .object({
      /** What the command does to `key`. */
      operation: z.enum(['set', 'remove', 'remove-prefix']),
      /** The key, or the prefix for `remove-prefix`. */
      key: z.string(),
      /** The beginning of the value if it is text, otherwise null. */
      preview: z.string().nullable(),
    })
    .nullable(),
  /** Describes the members of a configuration entry, or what `command` cannot show of a command. */
  text: z.string().nullable(),
  /** What a command without `command` is about. */
  subject: z
    .object({
      /**
       * Such as `txn`, `batch`, `touch`, `acquire`, `renew-lease` or `state`. It is `custom` on a
       * node without the store. Later versions can add some.
       */
      kind: z.string(),
      /**
       * The first keys, the lock, the actions of a named state, or the label of a custom command.
       */
      names: z.array(z.string()),
      /** Whether the command has more keys than `names` lists. */
      more: z.boolean(),
      /** The name of the state, for the kind `state`. */
      state: z.string().optional(),
    })
    .optional(),
  /** Describes the condition of a write or a transaction. */
  condition: z.string().optional(),
  /**
   * One for each command of the entry. Missing before the node has applied the entry. A node keeps
   * the effects of the last 20,000 commands that its process has applied.
   */
  effects: z.array(CommandEffect).optional(),
});
export type LogEntry = z.infer<typeof LogEntry>;

/** `GET /log?from=&limit=`: entries of this node's log, committed or not. At most 500. */
export const LogPage = z.object({
  /** Index of the first entry that is not compacted. */
  firstIndex: Index,
  /** Index of the last entry in this node's log. */
  lastIndex: Index,
  /** The highest index that this node knows to be committed. */
  commitIndex: Index,
  /** The requested entries in index order, committed or not. */
  entries: z.array(LogEntry),
});
export type LogPage = z.infer<typeof LogPage>;
