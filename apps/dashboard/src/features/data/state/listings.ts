import { FolderPage, LeaseList, type PrefixLimit, PrefixLimitList, Usage } from '@quorate/contract';
import { readJson, type Source } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';

/** The pause before a node is asked to visit this many keys again: many times what that takes. */
export const restMsAfterVisiting = (keys: number) => keys / 50;

export function readFolder(source: Source, query: Readonly<Record<string, string>>) {
  return readJson(source, '/folders', FolderPage, query);
}

export function readUsage(source: Source, prefix: string): Promise<Usage> {
  return readJson(source, '/usage', Usage, { prefix });
}

/** Reads the node's own copy. */
export function liveLimits(revision: () => number): LiveRead<PrefixLimit[]> {
  return new LiveRead(
    revision,
    async (source) =>
      (await readJson({ ...source, consistency: 'local' }, '/limits', PrefixLimitList)).items,
    () => 1_000,
  );
}

export function readLeases(source: Source, after: string): Promise<LeaseList> {
  return readJson(source, '/leases', LeaseList, { after, contents: 'true' });
}
