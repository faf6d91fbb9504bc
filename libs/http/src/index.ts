export * from './browser.js';
export { isFromAddressBar, OriginGuard } from './origin-guard.js';
export { originIn, withoutFinalDot } from './origin-syntax.js';
export type { GuardedRequest, OriginPolicy } from './origin-guard.js';
export { OpenConnections } from './open-connections.js';
export { toHttpError } from './to-http-error.js';
export { WebRequest } from './web-request.js';
