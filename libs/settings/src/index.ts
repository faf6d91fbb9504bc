// The rules by which `quorate node`, `embed`, `fromEnvironment` and `serve` read their settings.

export { type Config, readConfig } from './hosts/config.js';
export { ConfigError } from './parse/config-error.js';
export {
  type OfflineConfig,
  readNodeConfig,
  readOfflineConfig,
  splitConfigOption,
  variablesIn,
} from './hosts/config-file.js';
export { describedVariables } from './parse/descriptions.js';
export { readEmbeddedConfig } from './hosts/embedded-config.js';
export type { Endpoint } from './rules/endpoints.js';
export { fromEnvironment, fromEnvironmentWithoutPort, sourceOf } from './hosts/from-environment.js';
export { isHost, parseMemberList } from './parse/member-list.js';
export {
  describeMemory,
  historyBytes,
  logLimits,
  type Memory,
  memoryOfProcess,
  type MemoryPlan,
  planMemory,
} from './rules/memory.js';
export type { NodeConfig } from './rules/node-config.js';
export { checkPorts } from './rules/open-ports.js';
export { lonePlacement, peerTransport, storesOf } from './hosts/placement.js';
export { readServedVariables, servedConfigOf } from './hosts/served-config.js';
export { ownUrl, type ServerConfig } from './rules/server-config.js';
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
} from './rules/tls-files.js';
export {
  digestOf,
  digestOfAll,
  parseTokenLines,
  parseTokens,
  type Token,
  type TokenLine,
  tokensLeftIn,
} from './parse/tokens/parse-tokens.js';
export type { LogFormat, LogLevel } from './parse/variables.js';
