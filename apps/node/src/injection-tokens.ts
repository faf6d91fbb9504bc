/** Provides the `Config`. */
export const CONFIG = Symbol('Config');
/** Provides the id of this run of the node. Event sequence numbers restart with each run. */
export const RUN_ID = Symbol('RunId');
/** Provides a function that returns the `NodeStatus`, without the fields that `ClusterService` adds. */
export const READ_STATUS = Symbol('ReadStatus');
/** Provides an `AbortSignal` that aborts when the services stop, which may be before the Raft node closes. */
export const STOP_SIGNAL = Symbol('StopSignal');
/** Provides the node's `LastingWarnings`. */
export const WARNINGS = Symbol('Warnings');
/** Provides the `OwnProcess`; null in an embedded node. */
export const OWN_PROCESS = Symbol('OwnProcess');
