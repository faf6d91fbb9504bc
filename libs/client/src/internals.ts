// What an embedded node needs besides the public API.
export { maxTtlMs } from '@quorate/contract';
export { connectDirect } from './direct/connect-direct.js';
export type { OwnNode } from './direct/direct-node.js';
export { needsServer } from './error.js';
