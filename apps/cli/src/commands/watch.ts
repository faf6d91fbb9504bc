import type { Change, WatchEvent } from '@quorate/client';
import { printable } from '@quorate/client/transfer';
import { type Context, show } from '../context.js';
import { messageOf } from '../errors.js';
import { entryLine } from './keys.js';

/** Prints the present state and then each change, until the process is interrupted. */
export async function watch(
  context: Context,
  names: string[],
  { key, lock, after }: { key?: true; lock?: true; after?: string },
): Promise<void> {
  const prefix = names.length > 0 ? names : '';
  const watched = (key && { key: names }) ?? (lock && { lock: names }) ?? { prefix };
  const onDisconnect = (error: Error) =>
    context.printError(`quorate: reconnecting: ${messageOf(error)}\n`);
  for await (const event of context.client.watch(watched, { after, onDisconnect })) {
    const lines = linesOf(event).map((line) => `${event.index}\t${line}`);
    await show(context, event, lines.join('\n'));
  }
}

function linesOf(event: WatchEvent): string[] {
  if (event.type === 'progress') return [];
  if (event.type === 'change') return event.changes.map(lineOf);
  return [
    `reset\t${event.reason}`,
    ...event.items.map((entry) => lineOf({ type: 'set', key: entry.key, entry })),
    ...event.locks.map((holder) => lineOf({ type: 'lock', name: holder.name, holder })),
  ];
}

function lineOf(change: Change): string {
  if (change.type === 'set') return `set\t${entryLine(change.entry)}`;
  if (change.type !== 'lock') return `${change.type}\t${printable(change.key)}`;
  const { name, holder } = change;
  if (holder === null) return `free\t${printable(name)}`;
  return `held\t${entryLine({ key: name, ...holder })}\t${holder.token}`;
}
