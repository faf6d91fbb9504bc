import type { HistoryResult, HistoryItem, HistoryOptions } from '@quorate/client';
import { printable, quotedStart } from '@quorate/transfer';
import { type Context, jsonFor, show } from '../context.js';
import { CommandError, exitCodes, hasCode } from '../errors.js';
import { rejectWildcard } from './literal-prefix.js';

/** Prints the changes of a key or prefix, newest first, and then where the history ends. */
export async function history(
  context: Context,
  key: string,
  { prefix, limit = Infinity }: { prefix?: true; limit?: number },
): Promise<void> {
  let left = limit;
  for await (const page of historyPages(context, key, prefix, {})) {
    const { items, next, completeFrom, nodeId } = page;
    const lines = items.slice(0, left).map(context.json ? jsonFor : changeLine);
    const isLast = next === null && items.length <= left;
    const isEmpty = isLast && items.length === 0 && left === limit;
    left -= lines.length;
    if (lines.length > 0) await context.print(`${lines.join('\n')}\n`);
    if (!isLast && left > 0) continue;
    if (isEmpty && prefix) rejectWildcard(key);
    const notes = [
      ...(isEmpty ? [noChangeOf(key, prefix, 'the history')] : []),
      isLast ? reachOf(page) : 'Older changes are not shown.',
    ];
    return show(context, { nodeId, completeFrom, more: !isLast }, notes.join(' '));
  }
}

/** Reads the history of the first node in `--url` that responds. */
export async function* historyPages(
  { client }: Context,
  key: string,
  isPrefix: true | undefined,
  { from }: Pick<HistoryOptions, 'from'>,
): AsyncGenerator<HistoryResult, void> {
  const selected = isPrefix ? { prefix: key } : key;
  try {
    for (let after: string | null | undefined; after !== null;) {
      const page = await client.history(selected, { from, after, limit: 1000 });
      yield page;
      after = page.next;
    }
  } catch (cause) {
    if (!hasCode(cause, 'not-found')) throw cause;
    const message =
      'This node keeps no history of keys. Nothing was changed. Pass --url with a member that has the key-value store, and runs Quorate 0.20 or later.';
    throw new CommandError(exitCodes.failed, message, { cause });
  }
}

export function noChangeOf(key: string, isPrefix: true | undefined, place: string): string {
  return isPrefix
    ? `No change of a key that begins with ${quotedStart(key)} is in ${place}.`
    : `No change of the key ${quotedStart(key)} is in ${place}. For a prefix, add --prefix.`;
}

/** Says where the history begins, and where to look for what is missing. */
export function reachOf({ nodeId, completeFrom }: HistoryResult): string {
  const start = `The history of ${nodeId} begins at entry ${completeFrom}.`;
  if (completeFrom === 1) return start;
  return `${start} For earlier changes, try the other members with --url, or a backup.`;
}

function changeLine({ index, time, type, key, former }: HistoryItem): string {
  const when = time === null ? '-' : new Date(time).toISOString();
  const value = former ? valueStart(former) : type === 'create' ? '-' : '(not kept: TTL or lease)';
  return [index, when, type, printable(key), value].join('\t');
}

/** The start of a value, on one line. */
export function valueStart({ value, encoding }: NonNullable<HistoryItem['former']>): string {
  return encoding === 'utf8'
    ? quotedStart(value)
    : `base64:${quotedStart(value).replaceAll('"', '')}`;
}
