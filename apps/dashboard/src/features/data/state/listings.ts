import {
  FolderPage,
  KeyCount,
  KeyTree,
  LeaseList,
  type PrefixLimit,
  PrefixLimitList,
  Usage,
} from '@quorate/contract';
import { onCode } from '../../../api/failure.js';
import { readJson, type Source } from './kv-api.js';

// Reads that an older node refuses, each with what that node can answer instead.

/** The pause before a node is asked to visit this many keys again: many times what that takes. */
export const restMsAfterVisiting = (keys: number) => keys / 50;

export function readFolder(source: Source, query: Readonly<Record<string, string>>) {
  return readJson(source, '/folders', FolderPage, query).catch(
    onCode('not-found', () => readJson(source, '/kv', KeyTree, { ...query, delimiter: '/' })),
  );
}

export function readUsage(source: Source, prefix: string): Promise<KeyCount & Partial<Usage>> {
  return readJson(source, '/usage', Usage, { prefix }).catch(
    onCode('not-found', () => readJson(source, '/kv', KeyCount, { prefix, count: 'true' })),
  );
}

/** null from an older node, which knows no limits. */
export function readLimits(source: Source): Promise<PrefixLimit[] | null> {
  return readJson(source, '/limits', PrefixLimitList).then(
    ({ items }) => items,
    onCode('not-found', () => null),
  );
}

export function readLeases(source: Source, after: string): Promise<LeaseList> {
  const read = (contents: string) => readJson(source, '/leases', LeaseList, { after, contents });
  return read('true').catch(onCode('bad-request', () => read('')));
}
