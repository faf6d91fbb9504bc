import type { Problem } from '../api/failure.js';
import { tabStorage } from '../api/storage.js';

/**
 * A notice disappears after this time, ms. Failures and interruptions stay until they are
 * dismissed.
 */
const visibleMs = 8_000;
/** Notices shown at most; the oldest are removed. */
const maxNotices = 4;
const storageKey = 'quorate.interrupted';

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
  /** A long job has ended without its dialog. */
  | { readonly kind: 'interrupted'; readonly text: string }
  | { readonly kind: 'failed'; readonly problem: Problem };

interface VisibleNotice {
  readonly id: number;
  readonly notice: Notice;
}

/** The notices that are visible now. */
export class Notices {
  #all = $state.raw<readonly VisibleNotice[]>([]);
  #count = 0;

  constructor() {
    const text = tabStorage()?.getItem(storageKey);
    tabStorage()?.removeItem(storageKey);
    if (text) this.add({ kind: 'interrupted', text });
  }

  get all(): readonly VisibleNotice[] {
    return this.#all;
  }

  /** @returns a function that withdraws the notice */
  readonly add = (notice: Notice): (() => void) => {
    this.#count += 1;
    const id = this.#count;
    this.#all = [...this.#all, { id, notice }].slice(-maxNotices);
    const withdraw = () => this.dismiss(id);
    if (notice.kind !== 'failed' && notice.kind !== 'interrupted') setTimeout(withdraw, visibleMs);
    return withdraw;
  };

  /** Reports an interrupted job when this tab next loads the dashboard. */
  keepForNextLoad(text: string): void {
    tabStorage()?.setItem(storageKey, text);
  }

  dismiss(id: number): void {
    this.#all = this.#all.filter((visible) => visible.id !== id);
  }
}
