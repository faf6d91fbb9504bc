// What the programs need from the operating system: values, files, processes and output.

export { type ClientToken, followedToken } from './client-token.js';
export { durationIn } from './duration.js';
export { LineOutput } from './line-output.js';
export { missingHostError } from './missing-host.js';
export { processStat } from './process-stat.js';
export { removeFile } from './remove-file.js';
export { retryWhileOpen } from './retry-while-open.js';
export { readSecretFile } from './secret-file.js';
export { decodeText } from './text.js';
export { readTextFile, refuseFolder } from './text-file.js';
export { expandHome, meantPath, plainValue, unquoted } from './value-syntax.js';
