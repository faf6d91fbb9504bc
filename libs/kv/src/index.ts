export {
  batchAnswer,
  hasWritten,
  type Outcome,
  valueBytesOf,
  withoutReads,
} from './batch/batch-answer.js';
export { BatchService } from './batch/batch-service.js';
export { Budget, type Reservation } from './budget/budget.js';
export { NodeBudget } from './budget/node-budget.js';
export {
  bytesIn,
  kept,
  overloaded,
  RequestMemory,
  type Room,
  SMALL_REQUEST_BYTES,
  TINY_REQUEST_BYTES,
} from './budget/request-memory.js';
export type { EndingOptions } from './coordination/ending.js';
export { LeaseService } from './coordination/lease-service.js';
export { LockService } from './coordination/lock-service.js';
export { type Caller, outsideLimits } from './requests/caller.js';
export type { RequestHeaders } from './requests/entity-tags.js';
export {
  encodeKeyList,
  foundValue,
  keyList,
  txnAnswer,
  valueAnswer,
} from './requests/kv-answers.js';
export { writeOptions } from './requests/kv-options.js';
export { KvService, type ReadOptions } from './requests/kv-service.js';
export type { WriteOptions } from './requests/request-options.js';
export { checkRead, mayRead, mayWrite } from './requests/limits.js';
export { urlOf } from './requests/member-url.js';
export { knownHttpError, leaderOf, raftHttpError } from './requests/raft-http-error.js';
export { WriteLists } from './requests/write-lists.js';
export type { Change, EndedLease, Holder, StoreWatcher } from './store/changes.js';
export { KvCommandError } from './store/command-bytes.js';
export { isKeyCommand, type KeyCommand, keysOf } from './store/key-command.js';
export { decodeCommand, encodeCommand, type KvCommand } from './store/kv-command.js';
export type { KvResult } from './store/kv-result.js';
export { SnapshotReader } from './store/kv-snapshot.js';
export { KvStateMachine } from './store/kv-state-machine.js';
export { quotaAttributes } from './store/quota.js';
export { bytesOf } from './store/stored-bytes.js';
export type { StoredValue } from './store/stored-keys.js';
export { UsageService } from './usage/usage-service.js';
export { endText, retryText } from './watch/event-text.js';
export type { WatchSink } from './watch/sender.js';
export { type Watch, WatchHub, watchTickMs } from './watch/watch-hub.js';
export { watchRequest } from './watch/watch-request.js';
