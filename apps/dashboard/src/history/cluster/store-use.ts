import {
  almostFullFrom,
  maxValueBytes,
  type PrefixLimit,
  type QuotaStatus,
} from '@quorate/contract';
import type { NodeView } from './node-view.js';

/** A store is never exactly full: it refuses the first write that does not fit. */
const fullFrom = 0.99;

export type StoreUse =
  | { readonly kind: 'almost-full'; readonly percent: number }
  | { readonly kind: 'full'; readonly limitBytes: number; readonly freeBytes: number };

/** As the member that has applied the most reports it. */
export function newestQuota(nodes: readonly NodeView[]): QuotaStatus | undefined {
  const [newest] = nodes
    .filter(({ membership }) => membership === 'voter' || membership === 'learner')
    .flatMap(({ liveness, status }) => (liveness === 'live' && status?.quota ? [status] : []))
    .sort((one, other) => other.appliedIndex - one.appliedIndex);
  return newest?.quota;
}

/** Also for a limited prefix. null if there is room, or no quota. */
export function storeUse(quota: QuotaStatus | undefined): StoreUse | null {
  const { usedBytes = 0, limitBytes = null } = quota ?? {};
  if (limitBytes === null || usedBytes < almostFullFrom * limitBytes) return null;
  const freeBytes = Math.max(0, limitBytes - usedBytes);
  return usedBytes >= fullFrom * limitBytes && freeBytes < maxValueBytes
    ? { kind: 'full', limitBytes, freeBytes }
    : { kind: 'almost-full', percent: Math.floor((100 * usedBytes) / limitBytes) };
}

export const fullPrefixesOf = (limits: readonly PrefixLimit[]): string[] =>
  limits.filter((limit) => storeUse(limit)?.kind === 'full').map(({ prefix }) => prefix);
