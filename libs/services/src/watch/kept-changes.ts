import type { Change, FormerKey } from '@quorate/kv';
import type { Share } from './share.js';

/** The memory of a change besides its key and value, roughly. */
const CHANGE_BYTES = 200;
/** What one stream needs to refer to something that is kept. */
const REFERENCE_BYTES = 64;
/** An array with its count of holders, and each of its elements. */
const LIST_BYTES = 128;
const ELEMENT_BYTES = 16;

type Item = Change | FormerKey;

export function sizeOf(item: Item): number {
  if ('name' in item) return CHANGE_BYTES + item.name.length + (item.holder?.value.length ?? 0);
  return CHANGE_BYTES + item.key.length + ('stored' in item ? (item.stored?.value.length ?? 0) : 0);
}

export function sizeOfAll(items: readonly Item[]): number {
  return items.reduce((bytes, item) => bytes + sizeOf(item), 0);
}

/** Counts what streams keep until they have sent it. Something that several of them keep counts once. */
export class KeptChanges {
  readonly #holders = new Map<Item | readonly Item[], number>();

  constructor(readonly share: Share) {}

  /** Returns false, and holds nothing, if there is no room. */
  hold(kept: Item | readonly Item[]): boolean {
    const bytes = REFERENCE_BYTES + this.#count(kept, 1);
    if (this.share.take(bytes)) return true;
    this.#count(kept, -1);
    return false;
  }

  release(kept: Item | readonly Item[]): void {
    this.share.giveBack(REFERENCE_BYTES + this.#count(kept, -1));
  }

  /** Returns the size of all that has got its first holder, or lost its last. */
  #count(kept: Item | readonly Item[], step: 1 | -1): number {
    const before = this.#holders.get(kept) ?? 0;
    const after = before + step;
    if (after === 0) this.#holders.delete(kept);
    else this.#holders.set(kept, after);
    if (before > 0 && after > 0) return 0;
    if (!('length' in kept)) return sizeOf(kept);
    return kept.reduce((sum, item) => sum + ELEMENT_BYTES + this.#count(item, step), LIST_BYTES);
  }
}
