import { type Folder, folderOf, type Usage } from '@quorate/contract';
import type { Walk } from './walk-keys.js';

/** The size of a prefix, with its largest folders and keys. Of equal ones, the first in key order wins. */
export async function findLargest(
  walk: Walk,
  prefix: string,
  limit: number,
): Promise<Omit<Usage, 'quota'>> {
  const found: Omit<Usage, 'quota'> = {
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
