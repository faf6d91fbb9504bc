import { FolderPage, LeaseList, type PrefixLimit, PrefixLimitList, Usage } from '@quorate/contract';
import { readJson, type Source } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';

/**
 * The average rate at which a repeated listing may make a node visit keys. A node visits keys many
 * times faster, so an open page takes only a small share of its time.
 */
const visitedKeysPerMs = 50;
/** The pause between two reads of the prefix limits. */
const limitsRestMs = 1_000;

/** How long to wait before repeating a listing for which a node has visited this many keys. */
export const restMsAfterVisiting = (keys: number) => keys / visitedKeysPerMs;

export function readFolder(source: Source, query: Readonly<Record<string, string>>) {
  return readJson(source, '/folders', FolderPage, query);
}

export function readUsage(source: Source, prefix: string): Promise<Usage> {
  return readJson(source, '/usage', Usage, { prefix });
}

/** The prefix limits, which are read again whenever `revision` changes. */
export function liveLimits(revision: () => number): LiveRead<PrefixLimit[]> {
  return new LiveRead(revision, readLimits, () => limitsRestMs);
}

/** The read is local, so it needs no leader. */
async function readLimits(source: Source): Promise<PrefixLimit[]> {
  const { items } = await readJson({ ...source, consistency: 'local' }, '/limits', PrefixLimitList);
  return items;
}

export function readLeases(source: Source, after: string): Promise<LeaseList> {
  return readJson(source, '/leases', LeaseList, { after, contents: 'true' });
}
