import { KEY_OVERHEAD, lifetimeCost } from '../costs.js';
import type { Store } from '../store.js';

/** Maximum time of a walk without a break. */
const SLICE_MS = 4;
/** The first slice does not wait for its turn, so many of them can run in one. */
const FIRST_SLICE_MS = 0.25;
/** The clock is only read after this many keys. */
const KEYS_PER_CHECK = 128;

/** Returns whether the walk continues. `usedBytes` is what the key counts towards the quota. */
export type Visit = (key: string, usedBytes: number) => boolean;

/** Visits the keys with a prefix in their order, from `first` on. */
export type Walk = (prefix: string, first: string, visit: Visit) => Promise<void>;

/**
 * Walks through the store itself, so that writes cost nothing extra and no former value is kept. A key that changes
 * meanwhile is visited at most once, as it is at that moment.
 * @param machine its store is replaced by a snapshot
 * @param pause lets other work run between two slices
 */
export function walkOf(machine: { readonly store: Store }, pause: () => Promise<void>): Walk {
  return async (prefix, first, visit) => {
    /** Returns the first key of the next slice; null at the end. */
    function visitSlice(from: string, sliceMs: number): string | null {
      const { store } = machine;
      const end = performance.now() + sliceMs;
      let visited = 0;
      for (const [key, bytes] of store.keys.sizes(from)) {
        if (!key.startsWith(prefix)) break;
        if (++visited % KEYS_PER_CHECK === 0 && performance.now() >= end) return key;
        const lifetimeBytes = store.expires(key) ? lifetimeCost(1, key.length) : 0;
        if (!visit(key, KEY_OVERHEAD + bytes + lifetimeBytes)) break;
      }
      return null;
    }
    let next = visitSlice(first, FIRST_SLICE_MS);
    while (next !== null) {
      await pause();
      next = visitSlice(next, SLICE_MS);
    }
  };
}
