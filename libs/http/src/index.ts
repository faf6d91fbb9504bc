export * from './browser.js';
export { type ClientToken, followedToken } from './client-token.js';
export { durationIn } from './duration.js';
export { isFromAddressBar, OriginGuard, originIn, withoutFinalDot } from './origin-guard.js';
export type { GuardedRequest, OriginPolicy } from './origin-guard.js';
export { LineOutput } from './line-output.js';
export { OpenConnections } from './open-connections.js';
export { processStat } from './process-stat.js';
export { removeFile } from './remove-file.js';
export { retryWhileOpen } from './retry-while-open.js';
export {
  expandHome,
  meantPath,
  missingHostError,
  plainValue,
  readSecretFile,
  unquoted,
} from './settings.js';
export { decodeText, readTextFile, refuseFolder } from './text-file.js';
export { toHttpError } from './to-http-error.js';
export {
  digestOf,
  digestOfAll,
  parseTokenLines,
  parseTokens,
  tokensLeftIn,
} from './tokens/parse-tokens.js';
export type { Token, TokenLine } from './tokens/parse-tokens.js';
export { WebRequest } from './web-request.js';
