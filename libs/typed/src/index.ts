// The part of `quorate/raft` that is typed state. All of it also works in a browser.

export type { Migration, MigrationFunction, ReplicatedOptions } from './definition.js';
export {
  type ActionArguments,
  type ActionMethods,
  type ActionResult,
  type Actions,
  replicate,
  Replicated,
  type ReplicatedClass,
  type ReplicatedState,
  type ReplicateOptions,
  type StateChange,
} from './replicated.js';
export type { ActionOptions } from './action-options.js';
export { plainCopy } from './values/plain-copy.js';
