// What the server, the command and the Nest module need besides the public API.
export { directClient } from './client/direct-client.js';
export { addressOf, isHost } from './config/address.js';
export { type Config, ConfigError, type Endpoint, readConfig } from './config/config.js';
export { Environment } from './config/environment.js';
export { describeMemory, logLimits, type MemoryPlan, watchLimits } from './config/memory.js';
export { onFileChange } from './files/on-file-change.js';
export { Log } from './log/log.js';
export { attributesOf, ownUrl } from './node/member-url.js';
export { savedAt, storesOf } from './node/volume.js';
export { createServices, type Services, type ServicesHost } from './services/services.js';
export { Watches } from './services/watches.js';
export { NodeMachine, type NodeMachineOptions, type NodeResult } from './states/node-machine.js';
export { Certificate } from './tls/certificate.js';
export { Certificates } from './tls/certificates.js';
