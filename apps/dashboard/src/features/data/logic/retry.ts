import type { Problem } from '../../../api/failure.js';

/** Only the store gives these errors, so a retry that gets one proves that no earlier attempt was applied. */
const storeRejections = ['condition-failed', 'quota-exceeded', 'lease-not-found', 'limit-reached'];

/** A page that is served over plain HTTP has no `randomUUID`. */
export const newIdempotencyKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

/**
 * Whether a request with an idempotency key may have been applied, after an attempt has failed.
 * @param isRetry whether an earlier attempt may have been applied
 */
export function mayBeApplied({ code, outcome }: Problem, isRetry: boolean): boolean {
  return isRetry ? !storeRejections.includes(code) : outcome !== 'not-applied';
}
