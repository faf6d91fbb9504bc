// The stores import nothing from the packages that they serve, so an application installs only the packages that it uses.

export { type KeyvStore, keyvStore, type KeyvStoreOptions } from './keyv-store.js';
export type { StoreOptions } from './options.js';
export { type Hits, type RateLimitStore, rateLimitStore } from './rate-limit-store.js';
export {
  type BaseStore,
  type FastifyStore,
  sessionStore,
  type SessionStoreOptions,
  type WithAllMethods,
} from './session-store.js';
export { throttlerStorage, type ThrottlerStorage } from './throttler-storage.js';
