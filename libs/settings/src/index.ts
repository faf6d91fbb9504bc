// The rules by which `quorate node`, `embed`, `fromEnvironment` and `serve` read their settings.

export { type Config, readConfig } from './config.js';
export { ConfigError } from './config-error.js';
export {
  type OfflineConfig,
  readNodeConfig,
  readOfflineConfig,
  splitConfigOption,
  variablesIn,
} from './config-file.js';
export { describedVariables } from './descriptions.js';
export { readEmbeddedConfig } from './embedded-config.js';
export type { Endpoint } from './endpoints.js';
export { fromEnvironment, fromEnvironmentWithoutPort, sourceOf } from './from-environment.js';
export { isHost, parseMemberList } from './member-list.js';
export {
  describeMemory,
  historyBytes,
  logLimits,
  type Memory,
  memoryOfProcess,
  type MemoryPlan,
  planMemory,
} from './memory.js';
export type { NodeConfig } from './node-config.js';
export { checkPorts } from './open-ports.js';
export { lonePlacement, peerTransport, storesOf } from './placement.js';
export { readServedVariables, servedConfigOf } from './served-config.js';
export { ownUrl, type ServerConfig } from './server-config.js';
export {
  type Each,
  fileError,
  isFor,
  parseCertificate,
  peerFiles,
  type PemFile,
  readPeerPems,
  readPem,
  readPems,
} from './tls-files.js';
export {
  digestOf,
  digestOfAll,
  parseTokenLines,
  parseTokens,
  type Token,
  type TokenLine,
  tokensLeftIn,
} from './tokens/parse-tokens.js';
export type { LogFormat, LogLevel } from './variables.js';
