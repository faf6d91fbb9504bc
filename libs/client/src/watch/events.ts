import type { LockHolder, ResetReason, WatchedChange } from '@quorate/contract';
import type { QuorateError } from '../error.js';
import type { Entry } from '../keys/entry.js';

type Names = string | readonly string[] | undefined;

/** What to watch. Text alone is a prefix. */
export type Watched =
  | string
  | { readonly prefix?: Names; readonly key?: Names; readonly lock?: Names };

export interface FollowOptions {
  /** Ends the loop, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the stream is lost, and after each failure to open it again. What the loop has seen may be old then. */
  readonly onDisconnect?: ((error: QuorateError) => void) | undefined;
}

export interface WatchOptions extends FollowOptions {
  /** The `cursor` of an event, or a log index. Without it, the watch starts with a `reset`. */
  readonly after?: string | number | undefined;
  /** Whether to yield `progress` events, too. They keep a stored cursor fresh. */
  readonly progress?: boolean | undefined;
}

export type Change =
  | { readonly type: 'set'; readonly key: string; readonly entry: Entry }
  | Exclude<WatchedChange, { type: 'set' }>;

export type WatchEvent = { readonly index: number; readonly cursor: string } & (
  | {
      /** The whole watched state. It replaces all that was seen before. */
      readonly type: 'reset';
      readonly reason: ResetReason;
      readonly items: readonly Entry[];
      readonly locks: readonly LockHolder[];
    }
  /** The watched changes of one log entry, in their order. */
  | { readonly type: 'change'; readonly changes: readonly Change[] }
  | { readonly type: 'progress' }
);
