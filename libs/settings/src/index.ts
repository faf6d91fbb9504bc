// The rules by which `quorate node`, `embed` and `fromEnvironment` read their variables.

export {
  applicationVolumeDir,
  misspellings,
  plainVariables,
  withoutBlanks,
} from './application-variables.js';
export { contradictions, serverContradictions } from './contradictions.js';
export { type Endpoint, httpEndpoint, type PeerEndpoint, portWarnings } from './endpoints.js';
export { Environment, type LogFormat, type LogLevel, ServerEnvironment } from './environment.js';
export { fromEnvironment, tlsSourceOf } from './from-environment.js';
export { loneClusterFault, type Purpose, purposeOf, recordingPurpose } from './lone-volume.js';
export { isHost, parseMemberList } from './member-list.js';
export { openPeerPortFault } from './open-peer-port.js';
export { listedAddress, peerEndpoint, peerTlsPaths } from './peer-endpoint.js';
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
  nearMisses,
  nearMissFault,
  shortenedNames,
  unknownVariables,
} from './unknown-variables.js';
export { cleanValue, isPathVariable } from './variables.js';
export { volumeDirOf } from './volume-dir.js';
