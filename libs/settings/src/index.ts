// The rules by which `quorate node`, `embed` and `fromEnvironment` read their variables.

export { contradictions } from './contradictions.js';
export { type Endpoint, httpEndpoint, type PeerEndpoint, portWarnings } from './endpoints.js';
export { Environment, type LogFormat, type LogLevel } from './environment.js';
export { fromEnvironment } from './from-environment.js';
export { isHost, parseMemberList } from './member-list.js';
export { listedAddress, peerEndpoint } from './peer-endpoint.js';
export { loneClusterFault, openPeerPortFault, sharedCaFault } from './start-rules.js';
export {
  type Each,
  fileError,
  isFor,
  parseCertificate,
  type PemFile,
  readPem,
  readPems,
} from './tls-files.js';
export { nearMisses, shortenedNames, unknownVariables } from './unknown-variables.js';
export { cleanValue, isPathVariable } from './variables.js';
export { holdsVolume, volumeDirOf } from './volume-dir.js';
