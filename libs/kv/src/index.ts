export { isUtf8, nextTurn } from './platform.js';
export type { Change, EndedLease, Holder, StoreWatcher } from './store/changes.js';
export { KvCommandError } from './store/command-bytes.js';
export { conditionOf, isMet } from './store/condition.js';
export type { Check, Condition, Operation, Tags } from './store/json-command.js';
export { isKeyCommand, type KeyCommand, keysOf } from './store/key-command.js';
export {
  type CommandOf,
  decodeCommand,
  encodeCommand,
  type EndingCommand,
  featureOf,
  keyUpdates,
  type KvCommand,
  ownersFeature,
} from './store/kv-command.js';
export {
  type ConditionMissed,
  type Ended,
  type KeyChanged,
  type KvResult,
  type LeaseExtended,
  type PrefixCleared,
  refusal,
  type Refusal,
  type TxnDone,
} from './store/kv-result.js';
export { SnapshotReader } from './store/kv-snapshot.js';
export { KvStateMachine } from './store/kv-state-machine.js';
export { type Lease, Leases } from './store/leases.js';
export type { HeldLock, LockRequest } from './store/locks.js';
export { PackedEntries, type PastEntry } from './store/memory/packed-entries.js';
export { countKeys } from './store/queries/count-keys.js';
export { findLargest } from './store/queries/find-largest.js';
export { leaseContents } from './store/queries/lease-contents.js';
export { listFolder } from './store/queries/list-folder.js';
export { keysIn, listKeys, MAX_PAGE_BYTES, type Page } from './store/queries/list-keys.js';
export { listTree } from './store/queries/list-tree.js';
export { searchKeys } from './store/queries/search-keys.js';
export { type Walk, walkOf } from './store/queries/walk-keys.js';
export { quotaAttributes } from './store/quota.js';
export { Store, type TimedValue } from './store/store.js';
export { bytesOf, encodingOf, type StoredBytes, toJson, toStored } from './store/stored-bytes.js';
export {
  type FormerKey,
  KeysView,
  type StoredEntry,
  type StoredValue,
} from './store/stored-keys.js';
export { isReadOnly, transact } from './store/transaction.js';
export { Watchers } from './store/watchers.js';
