export { freePorts, listenOnFreePort } from './free-ports.mjs';
export { Program } from './program.mjs';
export { releasedCheckout, userEnvironment } from './releases.mjs';
export { samplesOf } from './samples.mjs';
export { shapeOf } from './shapes.mjs';
export { temporaryFolder } from './temporary-folder.mjs';
export { eventually, until } from './wait.mjs';
