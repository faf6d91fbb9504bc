import { compareInFolder, type Folder, folderOf } from '@quorate/contract';
import type { Range } from './list-keys.js';
import type { Walk } from './walk-keys.js';

export interface FolderContent {
  readonly folders: readonly Folder[];
  /** Those directly under the prefix. */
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
