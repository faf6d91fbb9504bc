import type { LockHolder, ResetReason, WatchedChange } from '@quorate/contract';
import type { Entry } from '../keys/entry.js';

export type Names = string | readonly string[] | undefined;

/** What to watch. A plain string means all keys with that prefix. */
export type Watched =
  | string
  | { readonly prefix?: Names; readonly key?: Names; readonly lock?: Names };

export type Change =
  | { readonly type: 'set'; readonly key: string; readonly entry: Entry }
  | Exclude<WatchedChange, { type: 'set' }>;

export type WatchEvent = { readonly index: number; readonly cursor: string } & (
  | {
      /** The whole watched state. It replaces the state from all earlier events. */
      readonly type: 'reset';
      readonly reason: ResetReason;
      readonly items: readonly Entry[];
      readonly locks: readonly LockHolder[];
    }
  /** The watched changes of one log entry, in their order. */
  | { readonly type: 'change'; readonly changes: readonly Change[] }
  | { readonly type: 'progress' }
);
