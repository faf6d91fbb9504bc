// What the programs need from the operating system: settings, files, processes and output.

export { type ClientToken, followedToken } from './client-token.js';
export { durationIn } from './duration.js';
export { LineOutput } from './line-output.js';
export { processStat } from './process-stat.js';
export { removeFile } from './remove-file.js';
export { retryWhileOpen } from './retry-while-open.js';
export { meantPath, missingHostError, plainValue, readSecretFile, unquoted } from './settings.js';
export { decodeText } from './text.js';
export { readTextFile, refuseFolder } from './text-file.js';
