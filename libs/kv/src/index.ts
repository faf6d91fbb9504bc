export { isUtf8, nextTurn } from './platform.js';
export type { EndedLease, Holder, StoreChange, StoreWatcher } from './store/changes.js';
export { KvCommandError } from './store/command-bytes.js';
export { conditionOf, isMet } from './store/condition.js';
export type { PastChange } from './store/history/change-block.js';
export { findChanges } from './store/history/find-changes.js';
export type { KeyHistory } from './store/history/key-history.js';
export type { Check, Condition, Operation, Tags } from './store/json-command.js';
export { isKeyCommand, type KeyCommand, keysOf } from './store/key-command.js';
export {
  type CommandOf,
  decodeCommand,
  encodeCommand,
  type EndingCommand,
  featureOf,
  limitsFeature,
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
  type Refusal,
  refusal,
  type TxnDone,
} from './store/kv-result.js';
export { SnapshotReader } from './store/kv-snapshot.js';
export { KvStateMachine } from './store/kv-state-machine.js';
export { type Lease, Leases } from './store/leases.js';
export { limitAttributes } from './store/limits/option-limits.js';
export type { HeldLock, LockRequest } from './store/locks.js';
export { PackedEntries, type PastEntry } from './store/memory/packed-entries.js';
export { leaseContents } from './store/queries/lease-contents.js';
export {
  countKeys,
  keysIn,
  listKeys,
  MAX_PAGE_BYTES,
  type Page,
  searchKeys,
} from './store/queries/list-keys.js';
export { listTree } from './store/queries/list-tree.js';
export { findLargest, listFolder, type Walk, walkOf } from './store/queries/usage.js';
export {
  type ClusterQuota,
  heapAttributes,
  heapQuotaOf,
  quotaAttributes,
} from './store/cluster-quota.js';
export { type SnapshotKey, SnapshotKeys } from './store/snapshot-keys.js';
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
