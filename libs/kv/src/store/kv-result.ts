import type { TxnResult } from '@quorate/contract';

/** Sessions keep results in snapshots, as JSON. */
export type KvResult =
  | KeyChanged
  | ConditionMissed
  | PrefixCleared
  | TxnDone
  | LeaseExtended
  | Ended
  | Refusal;

export interface KeyChanged {
  /** Whether the key, lease, limit or request for a lock existed before. */
  readonly existed: boolean;
}

/** The condition failed, and nothing was changed. */
export interface ConditionMissed {
  /** Index of the entry that last wrote the key; null if the key does not exist. */
  readonly found: number | null;
}

export interface PrefixCleared {
  readonly removed: number;
  /** Whether keys with the prefix are left. */
  readonly more: boolean;
}

export interface TxnDone {
  readonly succeeded: boolean;
  readonly results: TxnResult[];
  /** About the size of the results. */
  readonly bytes: number;
}

/** The part of a result that only a live lease has, and only with the feature `evictions`. */
export interface Evictions {
  /** The index of the entry that last took a lock from the lease; 0 if none has. */
  readonly lastEviction?: number;
}

export type LockReleased = KeyChanged & Evictions;

/** The result of an `EndingCommand`. */
export interface Ended extends LockReleased {
  /** The owner of the lease concerned. Only the state before the entry has it. */
  readonly owner?: string;
}

export interface LeaseExtended extends Evictions {
  readonly id: number;
  readonly ttlMs: number;
}

/** The command has changed no key and no lock. */
export interface Refusal {
  readonly refused:
    | 'lease-not-found'
    | 'lock-lost'
    | 'lock-held'
    | 'request-ended'
    | 'not-a-number'
    | 'read-too-large'
    | 'quota-exceeded'
    | 'too-many-leases'
    | 'too-many-lease-keys'
    | 'too-many-lease-locks'
    | 'too-many-waiters'
    | 'too-many-lock-requests'
    | 'too-many-limits';
  /** The key, lock, lease or limited prefix that is the reason. Empty if that is the whole store. */
  readonly subject: string;
  /** For `quota-exceeded`: the store or the prefix at that moment, and what the command would have added. */
  readonly quota?: { readonly used: number; readonly limit: number; readonly added: number };
}

export function refusal(refused: Refusal['refused'], subject: string | number = ''): Refusal {
  return { refused, subject: String(subject) };
}
