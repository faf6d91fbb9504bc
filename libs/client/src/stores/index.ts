// These files import only types from the rest of the client, and nothing from the packages that they serve.

export { type KeyvStore, keyvStore } from './keyv-store.js';
export type { StoreOptions } from './options.js';
export { type RateLimitStore, rateLimitStore } from './rate-limit-store.js';
export { sessionStore, type SessionStoreOptions } from './session-store.js';
export { throttlerStorage, type ThrottlerStorage } from './throttler-storage.js';
