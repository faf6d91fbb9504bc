/** A row is highlighted at most once in this time, ms: more than three flashes a second can cause seizures. */
const restMs = 1_000;
/** Keys remembered: more than fit on a screen. */
const maxKeys = 500;

/** When each key was last highlighted, oldest first. */
export type FreshKeys = ReadonlyMap<string, number>;

export const noFreshKeys: FreshKeys = new Map();

/** Highlights changed keys, except those that were highlighted a moment ago. */
export function refreshed(fresh: FreshKeys, keys: readonly string[], now: number): FreshKeys {
  const next = new Map(fresh);
  for (const key of keys) {
    if (now - (next.get(key) ?? -Infinity) < restMs) continue;
    next.delete(key);
    next.set(key, now);
  }
  return new Map([...next].slice(-maxKeys));
}
