import type { Problem } from '../api/failure.js';

/** A notice disappears after this time, ms. A failure stays until it is dismissed. */
const visibleMs = 8_000;
/** Notices shown at most; the oldest are removed. */
const maxNotices = 4;

/** Something that happened to this page, not to the cluster. */
export type Notice =
  | {
      /** The page is connected to a node again and has received the events since the loss. */
      readonly kind: 'returned';
      readonly node: string;
      readonly events: number;
      /** Events that the node no longer had. */
      readonly missing: number;
    }
  /** A new cluster has taken the place of the old one, and the page has started over. */
  | { readonly kind: 'replaced' }
  | { readonly kind: 'failed'; readonly problem: Problem };

interface VisibleNotice {
  readonly id: number;
  readonly notice: Notice;
}

/** The notices that are visible now. */
export class Notices {
  #all = $state.raw<readonly VisibleNotice[]>([]);
  #count = 0;

  get all(): readonly VisibleNotice[] {
    return this.#all;
  }

  readonly add = (notice: Notice): void => {
    this.#count += 1;
    const id = this.#count;
    this.#all = [...this.#all, { id, notice }].slice(-maxNotices);
    if (notice.kind !== 'failed') setTimeout(() => this.dismiss(id), visibleMs);
  };

  dismiss(id: number): void {
    this.#all = this.#all.filter((visible) => visible.id !== id);
  }
}
