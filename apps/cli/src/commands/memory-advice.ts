import type { Client } from '@quorate/client';
import {
  almostFullFrom,
  dominantFolder,
  largestFolderText,
  quotaAdvice,
  shortMemberAdvice,
  sizeText,
  usedShare,
  type NodeStatus,
  type QuotaStatus,
} from '@quorate/contract';
import { warningRead } from './full-prefixes.js';

/** As the member that has applied the most reports it. */
export async function memoryAdvice(
  client: Client,
  statuses: readonly NodeStatus[],
): Promise<string[]> {
  const [newest] = statuses.toSorted((one, other) => other.appliedIndex - one.appliedIndex);
  const quota = newest?.quota;
  if (!quota) return [];
  const { cause, shortMembers = [] } = quota;
  const isAlmostFull = usedShare(quota) >= almostFullFrom;
  return [
    ...(isAlmostFull ? [await storeWarning(client, quota)] : []),
    ...(isAlmostFull || cause?.kind === 'heap' ? [quotaAdvice(cause)] : []),
    ...shortMembers.map(shortMemberAdvice),
  ];
}

/** Names no folder if the token is scoped. */
async function storeWarning(client: Client, quota: QuotaStatus): Promise<string> {
  const options = { limit: 1, ...warningRead(client) };
  const folder = dominantFolder(await client.usage('', options).catch(() => null));
  return [
    `The store uses ${sizeText(quota.usedBytes)} of ${sizeText(quota.limitBytes ?? 0)}.`,
    ...(folder ? [largestFolderText(folder)] : []),
    'A full store rejects writes that add data. Remove keys, or limit a prefix with `quorate limit set`.',
  ].join(' ');
}
