// What an embedded node, the jobs and the module for Nest need besides the public API.
export { maxTtlMs } from '@quorate/contract';
export { checkNames, isObject, tagOf } from './arguments/check-options.js';
export { warnOnce } from './arguments/warn-once.js';
export { pauseUntil } from './coordination/keep-trying.js';
export { connectDirect } from './direct/connect-direct.js';
export type { OwnNode } from './direct/direct-node.js';
export { ownReplicaOf, setOwnReplica } from './direct/own-replica.js';
export { closedError, hasCode, isPassing, isWholeNumber, must, needsServer } from './error.js';
export {
  type FailureKind,
  isOutage,
  isRefusal,
  isTemporary,
  kindOf,
} from './failures/failure-kind.js';
export { type Backoff, backoffMs, retry, type RetryOptions } from './failures/retry.js';
export { checkContent, jsonOf } from './keys/values.js';
export { type RoomShortage, roomShortage } from './limits/room-shortage.js';
export { checkPeers } from './peers.js';
export { onAbort } from './routing/on-abort.js';
export { type TimeLimit, timeLimit } from './routing/time-limit.js';
export { hasNodeFunctions } from './runtime.js';
export { Deadline, type Terms, withDeadline } from './time/deadline.js';
export { maxTimeoutMs, pause, type PauseOptions, waitAtMost } from './time/pause.js';
export { closestTtl } from './time/ttl.js';
export { Waiters } from './time/waiters.js';
export { isTopicKey } from './topic/keys.js';
