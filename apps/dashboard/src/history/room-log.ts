import type { PrefixLimit, QuotaStatus } from '@quorate/contract';
import { fullPrefixesOf, type StoreUse, storeUse } from './cluster/store-use.js';
import { Series } from './series.js';

type Level = StoreUse['kind'] | 'room';

export interface RoomChange {
  readonly t: number;
  /** Empty for the whole store. */
  readonly prefix: string;
  readonly from: Level;
  readonly to: Level;
}

/** A level ends only this share of the limit below its start, so that a use near that start is one change. */
const margin = 0.05;

/** When the store and each limited prefix became almost full or full, and when they had room again. */
export class RoomLog {
  readonly changes = new Series<RoomChange>(1_000);
  /** The prefixes that were full at the latest reading. */
  fullPrefixes: readonly string[] = [];
  readonly #levels = new Map<string, Level>();

  note(t: number, prefix: string, quota?: QuotaStatus): void {
    const { usedBytes = 0, limitBytes = null } = quota ?? {};
    const levelWith = (share: number): Level =>
      storeUse({ usedBytes: usedBytes + share * (limitBytes ?? 0), limitBytes })?.kind ?? 'room';
    const [from, to] = [this.#levels.get(prefix) ?? 'room', levelWith(0)];
    if (to === from || levelWith(margin) === from) return;
    if (to === 'room') this.#levels.delete(prefix);
    else this.#levels.set(prefix, to);
    this.changes.push({ t, prefix, from, to });
  }

  /** A prefix without a limit in this list has room. */
  noteLimits(t: number, limits: readonly PrefixLimit[]): void {
    this.fullPrefixes = fullPrefixesOf(limits);
    const byPrefix = new Map(limits.map((limit) => [limit.prefix, limit]));
    for (const prefix of new Set([...this.#levels.keys(), ...byPrefix.keys()])) {
      if (prefix !== '') this.note(t, prefix, byPrefix.get(prefix));
    }
  }
}
