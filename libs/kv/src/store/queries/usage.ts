import { folderOf, type Folder, type Usage } from '@quorate/contract';
import type { Store } from '../store.js';
import { endOfPrefix, type Range } from './list-keys.js';

/** Maximum time of a walk without a break. */
const SLICE_MS = 4;
/** The first slice does not wait for its turn, so one turn can have many first slices. */
const FIRST_SLICE_MS = 0.25;
/** The clock is only read after this many keys. */
const KEYS_PER_CHECK = 128;
/** Skipping the rest of a folder costs about as much as visiting this many keys. */
const KEYS_PER_SKIP = 16;

/** Returns whether the walk continues, or a later key at which it does. `usedBytes` is what the key counts towards the quota. */
type Visit = (key: string, usedBytes: number) => boolean | string;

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
      for (let keys = store.costs(from); ;) {
        const { done, value } = keys.next();
        if (done === true || !value[0].startsWith(prefix)) return null;
        if (++visited % KEYS_PER_CHECK === 0 && performance.now() >= end) return value[0];
        const step = visit(value[0], value[1]);
        if (step === false) return null;
        if (step !== true) keys = store.costs(step);
      }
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
  const after = range.after !== '' && range.after?.startsWith(prefix) ? range.after : null;
  const lastFolder = after === null ? null : folderOf(after, prefix);
  const isPastFolders = after !== null && lastFolder === null;
  let visitedKeys = 0;
  const walkFrom = (first: string) => (visit: Visit) =>
    walk(prefix, first, (key, usedBytes) => {
      visitedKeys++;
      return visit(key, usedBytes);
    });
  // One item more than the limit shows that there is a next page.
  const count = limit + 1;
  const firstFolder = after === null ? prefix : lastFolder && endOfPrefix(lastFolder);
  const folders =
    firstFolder === null ? [] : await findFolders(walkFrom(firstFolder), prefix, count);
  const firstKey = isPastFolders ? `${after}\0` : prefix;
  const keys = await findKeys(walkFrom(firstKey), prefix, count - folders.length);
  const names = [...folders.map((folder) => folder.prefix), ...keys];
  return {
    folders: folders.slice(0, limit),
    keys: names.slice(folders.length, limit),
    next: names.length > limit ? (names[limit - 1] ?? null) : null,
    visitedKeys,
  };
}

type StartedWalk = (visit: Visit) => Promise<void>;

/** The first folders directly under the prefix. The size of the one that reaches `count` is incomplete. */
async function findFolders(walk: StartedWalk, prefix: string, count: number): Promise<Folder[]> {
  const folders: Folder[] = [];
  await walk((key, usedBytes) => {
    const last = folders.at(-1);
    if (last !== undefined && key.startsWith(last.prefix)) add(last, usedBytes);
    else {
      const folder = folderOf(key, prefix);
      if (folder !== null) folders.push({ prefix: folder, keys: 1, usedBytes });
    }
    return folders.length < count;
  });
  return folders;
}

/** The first keys directly under the prefix. It passes each folder between them, but not all keys of a large one. */
async function findKeys(walk: StartedWalk, prefix: string, count: number): Promise<string[]> {
  const keys: string[] = [];
  if (count === 0) return keys;
  let open: string | null = null;
  let passed = 0;
  await walk((key) => {
    if (open !== null && key.startsWith(open)) {
      return ++passed < KEYS_PER_SKIP || (endOfPrefix(open) ?? false);
    }
    open = folderOf(key, prefix);
    passed = 1;
    if (open === null) keys.push(key);
    return keys.length < count;
  });
  return keys;
}
