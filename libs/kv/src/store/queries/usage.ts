import { compareInFolder, folderOf, type Folder, type Usage } from '@quorate/contract';
import type { Store } from '../store.js';
import type { Range } from './list-keys.js';

/** Maximum time of a walk without a break. */
const SLICE_MS = 4;
/** The first slice does not wait for its turn, so one turn can have many first slices. */
const FIRST_SLICE_MS = 0.25;
/** The clock is only read after this many keys. */
const KEYS_PER_CHECK = 128;

/** Returns whether the walk continues. `usedBytes` is what the key counts towards the quota. */
type Visit = (key: string, usedBytes: number) => boolean;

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
      for (const [key, usedBytes] of store.costs(from)) {
        if (!key.startsWith(prefix)) break;
        if (++visited % KEYS_PER_CHECK === 0 && performance.now() >= end) return key;
        if (!visit(key, usedBytes)) break;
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

/** The size of a prefix, with its largest folders and keys. Of two with the same size, the first in key order wins. */
export async function findLargest(
  walk: Walk,
  prefix: string,
  limit: number,
): Promise<Omit<Usage, 'quota' | 'limits'>> {
  const found: Omit<Usage, 'quota' | 'limits'> = {
    keys: 0,
    usedBytes: 0,
    largestFolders: [],
    largestKeys: [],
  };
  // The keys of a folder follow each other, so only one is open at a time.
  let open: Folder | null = null;
  const closeFolder = () => open && rank(found.largestFolders, open, limit);
  await walk(prefix, prefix, (key, usedBytes) => {
    if (open === null || !key.startsWith(open.prefix)) {
      closeFolder();
      const folder = folderOf(key, prefix);
      open = folder === null ? null : { prefix: folder, keys: 0, usedBytes: 0 };
    }
    add(found, usedBytes);
    if (open !== null) add(open, usedBytes);
    rank(found.largestKeys, { key, usedBytes }, limit);
    return true;
  });
  closeFolder();
  return found;
}

function add(size: Omit<Folder, 'prefix'>, usedBytes: number): void {
  size.keys++;
  size.usedBytes += usedBytes;
}

function rank<Item extends { usedBytes: number }>(largest: Item[], item: Item, limit: number) {
  const at = largest.findLastIndex(({ usedBytes }) => usedBytes >= item.usedBytes) + 1;
  if (at === limit) return;
  largest.splice(at, 0, item);
  if (largest.length > limit) largest.pop();
}

export interface FolderContent {
  readonly folders: readonly Folder[];
  /** The keys directly under the prefix. */
  readonly keys: readonly string[];
  readonly next: string | null;
  readonly visitedKeys: number;
}

/** One page of what is directly under a prefix: first the folders with their sizes, then the keys. */
export async function listFolder(walk: Walk, range: Range): Promise<FolderContent> {
  const { prefix, limit } = range;
  const after = range.after?.startsWith(prefix) === true ? range.after : null;
  const isPastFolders = after !== null && folderOf(after, prefix) === null;
  const folders: Folder[] = [];
  const keys: string[] = [];
  let visitedKeys = 0;
  // One item more than the limit shows that there is a next page.
  await walk(prefix, isPastFolders ? `${after}\0` : prefix, (key, usedBytes) => {
    visitedKeys++;
    const last = folders.at(-1);
    if (last !== undefined && key.startsWith(last.prefix)) {
      last.keys++;
      last.usedBytes += usedBytes;
      return true;
    }
    const folder = folderOf(key, prefix);
    if (folder === null) {
      if (keys.length <= limit) keys.push(key);
    } else if (after === null || compareInFolder(folder, after, prefix) > 0) {
      folders.push({ prefix: folder, keys: 1, usedBytes });
    }
    return (isPastFolders ? keys : folders).length <= limit;
  });
  const names = [...folders.map((folder) => folder.prefix), ...keys];
  return {
    folders: folders.slice(0, limit),
    keys: names.slice(folders.length, limit),
    next: names.length > limit ? (names[limit - 1] ?? null) : null,
    visitedKeys,
  };
}
