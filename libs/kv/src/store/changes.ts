import type { StoredBytes } from './stored-bytes.js';
import type { StoredValue } from './stored-keys.js';

/** The request that holds a lock. */
export interface Holder {
  /** Index of the entry that granted the lock. */
  readonly token: number;
  readonly lease: number;
  readonly request: number;
  readonly value: StoredBytes;
}

/** An effect of a log entry. Later entries do not alter it. */
export type StoreChange =
  | { readonly type: 'set'; readonly key: string; readonly stored: StoredValue }
  | { readonly type: 'remove' | 'expire'; readonly key: string }
  /** The lock has another holder or value, or is free. */
  | { readonly type: 'lock'; readonly name: string; readonly holder: Holder | null };

/** A lease with its keys and the locks that it held. */
export interface EndedLease {
  readonly id: number;
  readonly hasExpired: boolean;
  readonly keys: readonly string[];
  readonly locks: readonly string[];
}

/** Is called synchronously. Must be quick and must not throw. */
export interface StoreWatcher {
  /** Called once after each entry that has changes, with all of them in their order. */
  applied(index: number, changes: readonly StoreChange[]): void;
  /** Called before the changes of the same entry. Only for a watcher without a selection. */
  leaseEnded?(lease: EndedLease): void;
  /** A snapshot has replaced the whole state. */
  replaced(): void;
}
