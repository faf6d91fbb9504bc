/**
 * How environment variables and the files that they name are read. `fromEnvironment` and the other projects of this repository share
 * these functions, which need Node.js and may change in any version.
 *
 * @module
 */
export { isHost } from './placement/member-list.js';
export * from './placement/peer-endpoint.js';
export * from './placement/secret-files.js';
export * from './placement/value-syntax.js';
export * from './placement/variables.js';
export { formatAddress, isUnspecified, parseAddress } from './transport/address.js';
