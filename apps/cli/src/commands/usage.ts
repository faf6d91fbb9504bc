import { QuotaParts, sizeText, Usage } from '@quorate/contract';
import { printable } from '@quorate/transfer';
import { type Context, show } from '../context.js';
import { keyCount, table } from '../output.js';
import { limitTable } from './limits.js';
import { rejectWildcard } from './literal-prefix.js';

const partNames: Readonly<Record<keyof QuotaParts, string>> = {
  keys: 'keys',
  leases: 'leases',
  locks: 'locks',
  states: 'named states',
  results: 'kept results',
};

export async function usage(
  context: Context,
  prefix = '',
  { top }: { top?: number } = {},
): Promise<void> {
  const request = { path: '/usage', query: { prefix, limit: top } };
  const found = await context.client.request(request, Usage);
  const total = `${printable(prefix)}: ${sizeText(found.usedBytes)} in ${keyCount(found.keys)}`;
  const sections = [prefix === '' ? quotaTable(found) : total];
  if (found.limits.length > 0) sections.push(limitTable(found.limits));
  if (found.largestFolders.length > 0) sections.push(folderTable(found));
  if (found.largestKeys.length > 0) sections.push(keyTable(found));
  if (found.keys === 0) rejectWildcard(prefix);
  await show(context, found, sections.join('\n\n'));
}

function quotaTable({ quota: { usedBytes, limitBytes, parts } }: Usage): string {
  const rows = QuotaParts.keyof().options.map((part) => [sizeText(parts[part]), partNames[part]]);
  const limit = limitBytes === null ? '' : `, of a quota of ${sizeText(limitBytes)}`;
  return table(['SIZE', 'PART'], [...rows, [sizeText(usedBytes), `in all${limit}`]]);
}

/** The last row makes the sizes add up. */
function folderTable({ largestFolders, keys, usedBytes }: Usage): string {
  const rest = { prefix: '(other keys)', keys, usedBytes };
  for (const folder of largestFolders) {
    rest.keys -= folder.keys;
    rest.usedBytes -= folder.usedBytes;
  }
  const rows = [...largestFolders, rest]
    .filter((folder) => folder.keys > 0)
    .map((folder) => [sizeText(folder.usedBytes), String(folder.keys), printable(folder.prefix)]);
  return table(['SIZE', 'KEYS', 'FOLDER'], rows);
}

function keyTable({ largestKeys }: Usage): string {
  const rows = largestKeys.map(({ key, usedBytes }) => [sizeText(usedBytes), printable(key)]);
  return table(['SIZE', 'KEY'], rows);
}
