/** Provides the `ServerConfig`. */
export const CONFIG = Symbol('ServerConfig');
/** Provides the id of this run of the node. Event sequence numbers restart with each run. */
export const RUN_ID = Symbol('RunId');
/** Provides a function that returns the `NodeStatus`, without the fields that `ClusterService` adds. */
export const READ_STATUS = Symbol('ReadStatus');
/** Provides `ServedNode.unreadiness`. */
export const READ_UNREADINESS = Symbol('ReadUnreadiness');
/** Provides `ServedNode.readLog`. */
export const READ_LOG = Symbol('ReadLog');
/** Provides the node's `LastingWarnings`. */
export const WARNINGS = Symbol('Warnings');
/** Provides the `OwnProcess`; null in an embedded node. */
export const OWN_PROCESS = Symbol('OwnProcess');
