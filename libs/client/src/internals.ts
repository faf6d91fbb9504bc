// What an embedded node and the module for Nest need besides the public API.
export { maxTtlMs } from '@quorate/contract';
export { connectDirect } from './direct/connect-direct.js';
export type { OwnNode } from './direct/direct-node.js';
export { needsServer } from './error.js';
export { checkPeers } from './peers.js';
export { failureHeading, workSettings } from './queue/options.js';
export { setOwnReplica } from './direct/own-replica.js';
