// What the server, the command and the Nest module need besides the public API.
export { directClient } from './client/direct-client.js';
export { addressOf, isHost } from './config/address.js';
export { type Config, ConfigError, type Endpoint, readConfig } from './config/config.js';
export { Environment } from './config/environment.js';
export type { MemoryPlan } from './config/memory.js';
export { onFileChange } from './files/on-file-change.js';
export { Log } from './log/log.js';
export { bootstrapIfBlank } from './node/bootstrap.js';
export type { OpenNode, Surroundings } from './node/open-node.js';
export { describeStartFailure } from './node/start-failure.js';
export { type RunningNode, type StartingNode, startNode } from './node/start-node.js';
export { describeStop } from './node/stop-failure.js';
export { savedAt, storesOf } from './node/volume.js';
export { inTurn } from './services/in-turn.js';
export { Watches } from './services/watches.js';
export { NodeMachine } from './states/node-machine.js';
export { Certificate } from './tls/certificate.js';
export { Certificates } from './tls/certificates.js';
