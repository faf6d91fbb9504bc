import {
  compareInFolder,
  compareKeys,
  type Folder,
  folderOf,
  type KeyTree,
} from '@quorate/contract';
import type { Problem } from '../../../api/failure.js';
import type { Excerpt } from './value-search.js';

/** Keys and groups of all branches together. More would make the page slow. */
export const maxItems = 100_000;
/** A page that is read again begins up to this many items earlier, so that scrolling up needs no request for each row. */
const itemsBefore = 100;

/** A key or group, with the revision of the `LiveStore` at which it was read. */
export type TreeItem = KeyTree['items'][number] &
  Partial<Folder> & {
    /** Page time; only for the countdown that the page shows. */
    readonly expiresAt?: number;
    readonly excerpt?: Excerpt;
    readonly revision: number;
  };

/** The loaded keys and groups directly under a prefix. */
export class Branch {
  items: readonly TreeItem[] = [];
  /** The next page begins after this; null if there is none. */
  next: string | null = '';
  /** The revision of the latest read; -1 before the first. */
  revision = -1;
  /** Why the latest read failed. */
  problem: Problem | null = null;

  /** @param hasFoldersFirst otherwise the items are in key order, as from a search */
  constructor(
    readonly prefix: string,
    private readonly hasFoldersFirst = true,
  ) {}

  /**
   * The name after which to read, so that a position becomes current; null if nothing needs to be read.
   * @param at the position of an item, or the one after the last
   */
  pageFor(at: number, revision: number): string | null {
    if (this.problem !== null && this.revision === revision) return null;
    const item = this.items[at];
    if (item === undefined && this.next !== null) return this.next;
    if ((item ?? this).revision === revision) return null;
    const before = this.items.findLast(
      (one, i) => i < at && (one.revision === revision || at - i > itemsBefore),
    );
    return before === undefined ? '' : nameOf(before);
  }

  /** Replaces the items that a page covers: those after `after`, up to `next`. */
  replace(after: string, items: readonly TreeItem[], next: string | null): void {
    const following = next === null ? [] : this.items.slice(this.#countUpTo(next));
    this.items = this.items.slice(0, this.#countUpTo(after)).concat(items, following);
    if (following.length === 0) this.next = next;
  }

  /** The position of a name, or where it would be inserted. */
  find(name: string): { readonly at: number; readonly there: TreeItem | null } {
    const compare = this.hasFoldersFirst && name !== '' ? compareInFolder : compareKeys;
    let low = 0;
    let high = this.items.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const item = this.items[middle];
      if (item !== undefined && compare(nameOf(item), name, this.prefix) < 0) low = middle + 1;
      else high = middle;
    }
    const item = this.items[low];
    return { at: low, there: item !== undefined && nameOf(item) === name ? item : null };
  }

  #countUpTo(name: string): number {
    const { at, there } = this.find(name);
    return there === null ? at : at + 1;
  }
}

export function nameOf(item: TreeItem): string {
  return item.kind === 'group' ? item.prefix : item.key;
}

/** The groups that contain a key or group, itself included: `a/` and `a/b:` for both `a/b:` and `a/b:c`. */
export function groupsAround(name: string): string[] {
  const groups: string[] = [];
  for (let group = folderOf(name, ''); group !== null; group = folderOf(name, group)) {
    groups.push(group);
  }
  return groups;
}

/** Those of them that lie under the root of the tree. */
export const groupsUnder = (root: string, name: string): string[] =>
  groupsAround(name).filter((group) => group !== root && group.startsWith(root));
