// Exports for the other projects of this repository. They may change in any version.

export { assignIdentity, identityOf } from './identity.js';
export { argumentsOf, type Call, callsText, encodeCall } from './calls.js';
export { type TypedResult, typedResultBytes } from './commands.js';
export { checkStates } from './named/named-snapshot.js';
export { describeStateCommand, firstActionOf } from './named/named-commands.js';
export { type AttachOptions, NamedStates, type StateSummary } from './named/named-states.js';
export {
  EarlierObject,
  type PathEdit,
  type RecordedChange,
  recordedChange,
} from './named/recorded-change.js';
export { machineOf, mapFailures, nameOf, refusalOf, releaseOnFailure } from './replicated.js';
export type { TypedMachine } from './typed-machine.js';
export type { TypedReplica } from './typed-replica.js';
