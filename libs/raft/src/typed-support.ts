/**
 * All that typed state (`libs/typed`) imports from this library besides the public API. What needs
 * a running node, such as its clock, is in `RaftNode.internals`.
 *
 * A name belongs here only if both projects must agree on it. It may change in any version.
 *
 * @module
 */

// The running node.
export type { NodeInternals } from './node/internals.js';

// Typed state checks its arguments and reports mistakes as a node does.
export { isError, messageOf } from './any-error.js';
export { checkOptions, type OptionNames, plainOptions } from './check-options.js';
export { checkKey, checkTimeout, must } from './driver/settings.js';
export { checkedHostOptions, readOptions } from './driver/validate-options.js';
export { warnOnce } from './warn-once.js';

// A query or an action runs in its caller's asynchronous context, and outside of any override.
export { inCallerContext, outsideOfOverrides, overrideContext } from './caller-context.js';

// The cluster features that typed state enables, or finds in an old log.
export { changesFeature, isActionFeature } from './replica/features.js';
export { onceFeature } from './replica/sessions/claims.js';
export { oncePerPeriodFeature } from './replica/sessions/jobs.js';

// The idempotency keys of actions are in the node's table, and states are in its snapshots.
export { CommandFailure } from './replica/sessions/command-failure.js';
export { fingerprintOf } from './replica/sessions/kept-result.js';
export type { KeyStore } from './replica/sessions/keyed-results.js';
export { maxKeyBytes } from './replica/sessions/session-rules.js';
export { StartedChunks } from './replica/started-chunks.js';

// A state consists of the same kinds of values that a session can copy as a result.
export { copy } from './values/copy.js';
export { hashNames } from './values/hash-tables.js';
export {
  byteLengthOf,
  fieldOf,
  type Fields,
  isKindName,
  isScalar,
  itemsOf,
  type Kind,
  type KindName,
  kindOf,
  kinds,
  setField,
} from './values/kinds.js';
export { UnstorableError } from './values/unstorable.js';

// A browser replaces these functions of Node.js.
export { heapUse, sha256, warn } from './platform.js';
