export type {
  Consistency,
  ErrorCode,
  ErrorScope,
  Fence,
  Leader,
  Lock,
  LockHolder,
  Member,
  MemberChange,
  MemberList,
  MembersChanged,
  NodeStatus,
  PrefixLimit,
  PrefixLimitList,
  Removed,
  Usage,
  Written,
} from '@quorate/contract';
export { Client } from './client.js';
export type { Backup } from './cluster-calls.js';
export { connect, connectNode } from './connect.js';
export type { Lease } from './coordination/lease.js';
export type { AcquiredLock, HeldLock, LockWork } from './coordination/lock-handle.js';
export { QuorateError } from './error.js';
export type { Download } from './http/download.js';
export type { HttpRequest, Schema } from './http/endpoint.js';
export type { Entry } from './keys/entry.js';
export type { HistoryResult, HistoryItem } from './keys/history.js';
export type { ListedKey } from './keys/ranges.js';
export type { Update } from './keys/updates.js';
export type { MemberStatus } from './cluster-calls.js';
export type * from './options.js';
export type {
  Condition,
  Operation,
  OperationResult,
  Transaction,
  TransactionResult,
} from './keys/transaction.js';
export type * from './watch/events.js';
