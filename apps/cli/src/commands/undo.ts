import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { HistoryItem } from '@quorate/client';
import { shellWord } from '@quorate/contract';
import { exportLine } from '@quorate/transfer';
import { type Context, show, showChange } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { keyCount } from '../output.js';
import { stopSignals } from '../stop-signals.js';
import { type Applied, applyUndo } from '../undo/apply.js';
import { type Plan, planUndo } from '../undo/plan.js';
import { printKeys, summaryOf } from '../undo/report.js';
import { historyPages, noChangeOf, reachOf } from './history.js';
import { rejectEmptyPrefix, rejectWildcard } from './literal-prefix.js';

export interface UndoOptions {
  readonly prefix?: true;
  readonly from: number;
  readonly to?: number;
  readonly dryRun?: true;
}

/**
 * Gives each key that has changed in a range of entries its former value.
 * @param args the whole command line, which a preview completes
 */
export async function undo(
  context: Context,
  key: string,
  options: UndoOptions,
  args: readonly string[],
): Promise<void> {
  checkRange(key, options);
  context.progress('reading the history');
  const { changes, reach } = await changesSince(context, key, options);
  const { from, to = changes[0]?.index ?? from } = options;
  if (changes.every(({ index }) => index > to)) {
    if (options.prefix) rejectWildcard(key);
    const range = `the entries ${options.to === undefined ? `since ${from}` : `${from} to ${to}`}`;
    const message = `There is nothing to undo. ${noChangeOf(key, options.prefix, range)}`;
    throw new CommandError(exitCodes.notFound, message);
  }
  const plan = await planUndo(context.client, changes, to);
  const file = `quorate-undo-${from}-${to}-${Date.now()}.jsonl`;
  if (!options.dryRun) return write(context, plan, file);
  const completion = options.to === undefined ? ['--to', String(to)] : [];
  const words = args.toSpliced(args.indexOf('--dry-run'), 1, ...completion);
  const command = ['quorate', ...words.map(shellWord)].join(' ');
  const { counts, text } = summaryOf(plan, plan.steps, true);
  const advice = `${reach}\nNothing was written. To undo, run:\n${command}`;
  await printKeys(context, plan.steps, plan.skipped);
  await show(context, { ...counts, from, to, command }, `${text}\n${advice}`);
}

function checkRange(key: string, { prefix, from, to, dryRun }: UndoOptions): void {
  if (prefix) rejectEmptyPrefix(key);
  if (to === undefined && !dryRun) {
    const message =
      'The option --to is missing. Nothing was changed. Add --dry-run, which previews all changes since --from, and prints the complete command.';
    throw new CommandError(exitCodes.usage, message);
  }
  if (to === undefined || to >= from) return;
  const message = `--from ${from} is after --to ${to}. Nothing was changed. --from is the oldest entry to undo.`;
  throw new CommandError(exitCodes.usage, message);
}

/** All changes from `from` up to a linearizable read. The undo's own writes would push them out. */
async function changesSince(context: Context, key: string, { prefix, from, to }: UndoOptions) {
  const changes: HistoryItem[] = [];
  let reach = '';
  for await (const page of historyPages(context, key, prefix, { from })) {
    const { items, completeFrom, appliedIndex } = page;
    reach = reachOf(page);
    if (completeFrom > from) {
      const message = `Entry ${from} is no longer in the history. Nothing was changed. ${reach} To read keys from a backup: quorate export PREFIX --from BACKUP`;
      throw new CommandError(exitCodes.failed, message);
    }
    if ((to ?? from) > appliedIndex) {
      const message = `There is no entry ${to ?? from}: the log ends at ${appliedIndex}. Nothing was changed. \`quorate history\` prints the index of each change.`;
      throw new CommandError(exitCodes.usage, message);
    }
    changes.push(...items);
  }
  return { changes, reach };
}

async function write(context: Context, plan: Plan, file: string): Promise<void> {
  const stop = new AbortController();
  const abort = () => stop.abort();
  const progress = (done: number) =>
    context.progress(`undone ${done} of ${keyCount(plan.steps.length)}`);
  for (const signal of stopSignals) process.on(signal, abort);
  const applied = await applyUndo(context.client, plan.steps, stop.signal, progress);
  const why = stop.signal.aborted
    ? 'It was interrupted.'
    : `The last error: ${messageOf(applied.cause)}`;
  const advice = await saveRest(context, applied, file).finally(() => {
    for (const signal of stopSignals) process.off(signal, abort);
  });
  for (const { key } of applied.overtaken) plan.skipped.push({ key, reason: 'changed-later' });
  const { counts, text } = summaryOf(plan, applied.done, false);
  const unfinished = applied.unfinished.length;
  // An output that fails must not hide what has happened to the keys.
  await printKeys(context, applied.unfinished, plan.skipped).catch(() => undefined);
  await showChange(context, { ...counts, unfinished }, text).catch((error: unknown) => {
    if (unfinished === 0) throw error;
  });
  if (unfinished > 0) {
    const message = `The undo has not finished for ${keyCount(unfinished)}, which the output marks with restore or remove. Some of them may be done. Run it again while the history reaches its range.${advice}\n${why}`;
    throw new CommandError(exitCodes.unknownOutcome, message, { cause: applied.cause });
  }
  if (counts.skipped + counts.addOnKeys > 0) throw new CommandError(exitCodes.conditionFailed, '');
}

/** Saves the values that were not written, which the history may no longer have. Returns advice. */
async function saveRest(context: Context, { unfinished }: Applied, file: string): Promise<string> {
  const lines = unfinished.flatMap(({ former }) => (former ? [exportLine(former)] : [])).join('');
  if (lines === '') return '';
  try {
    await writeFile(file, lines, { flag: 'wx', mode: 0o600, flush: true });
    return ` Their former values are saved as an export. Unlike an undo, its import overwrites later changes, so preview it: quorate import ${shellWord(resolve(file))} --dry-run`;
  } catch (error) {
    context.printError(lines);
    return ` Their former values could not be saved (${messageOf(error)}), so they are printed above, as an export.`;
  }
}
