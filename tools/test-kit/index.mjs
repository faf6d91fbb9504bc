export { freePorts } from './free-ports.mjs';
export { Program } from './program.mjs';
export { temporaryFolder } from './temporary-folder.mjs';
export { eventually, until } from './wait.mjs';
