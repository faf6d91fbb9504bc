import { Access, isWithin, shellSafeJson } from '@quorate/contract';
import { toJson } from '@quorate/kv';
import {
  BadLine,
  type CheckedImport,
  checkImport,
  exportLine,
  exportLines,
  itemsIn,
  jsonOf,
  type KeyPreview,
  maxImportBytes,
  previewImport,
  printable,
  quotedStart,
  writeImport,
} from '@quorate/transfer';
import { keysOfBackup } from '../backup-content.js';
import { type Context, type LocalContext, type Printer, show, showChange } from '../context.js';
import { CommandError, exitCodeOf, exitCodes, hasCode, messageOf } from '../errors.js';
import { bytesOf, readAll } from '../input.js';
import { keyCount } from '../output.js';
import { rejectWildcard } from './literal-prefix.js';

const accessTimeoutMs = 3000;

/** Prints the keys with the prefix as JSON Lines, for `import`. */
export function exportKeys(context: Context, prefix: string): Promise<void> {
  return printExport(context, prefix, exportLines(context.client, prefix));
}

/** Like `exportKeys`, but reads a backup. It prints nothing until the whole backup is verified. */
export async function exportBackup(io: LocalContext, prefix: string, file: string): Promise<void> {
  io.progress('verifying the backup');
  const keys = await keysOfBackup(
    bytesOf(io, file),
    file === '-' ? 'standard input' : file,
    prefix,
  );
  function* lines() {
    for (const { value, ...rest } of keys) yield exportLine({ ...rest, ...toJson(value) });
  }
  await printExport(io, prefix, lines());
}

async function printExport(
  printer: Printer,
  prefix: string,
  lines: AsyncIterable<string> | Iterable<string>,
): Promise<void> {
  let keys = 0;
  for await (const line of lines) {
    await printer.print(shellSafeJson(line));
    keys += 1;
    printer.progress(`exported ${keyCount(keys)}`);
  }
  if (keys === 0 && prefix !== '') {
    rejectWildcard(prefix);
    printer.printError(`quorate: warning: No key begins with ${jsonOf(prefix)}.\n`);
  }
}

/** Checks a whole file, or standard input, and then writes its keys or, in a dry run, compares them. */
export async function importKeys(
  context: Context,
  file = '-',
  { dryRun }: { dryRun?: true } = {},
): Promise<void> {
  const input = await readAndCheck(context, file);
  for (const warning of input.warnings) context.printError(`quorate: warning: ${warning}\n`);
  await (dryRun ? printPreview(context, input) : write(context, input));
}

async function printPreview(context: Context, input: CheckedImport): Promise<void> {
  const counts = { new: 0, changed: 0, identical: 0 };
  for await (const preview of previewImport(context.client, input)) {
    counts[preview.status] += 1;
    if (preview.status !== 'identical') await show(context, preview, previewLine(preview));
    context.progress(`compared ${keyCount(counts.new + counts.changed + counts.identical)}`);
  }
  const text = `${counts.new} new, ${counts.changed} changed, ${counts.identical} identical. Nothing was written.`;
  await show(context, counts, text);
}

function previewLine({ key, status, changes }: KeyPreview): string {
  return [status, printable(key), ...(changes ? [changes.join(', ')] : [])].join('\t');
}

async function write(context: Context, input: CheckedImport): Promise<void> {
  const { total } = input;
  await checkLimits(context, input);
  context.progress(`imported 0 of ${keyCount(total)}`);
  for await (const { imported, errors } of writeImport(context.client, input)) {
    if (errors.length > 0) throw failureAfter(imported, total, errors);
    context.progress(`imported ${imported} of ${keyCount(total)}`);
  }
  await showChange(context, { imported: total }, `imported ${keyCount(total)}`);
}

async function readAndCheck(context: Context, file: string) {
  context.progress('checking the input');
  try {
    const chunks = bytesOf(context, file);
    return checkImport(await readAll(chunks, maxImportBytes, 'Import it in parts.'));
  } catch (cause) {
    if (!(cause instanceof BadLine)) throw cause;
    const message = `${file === '-' ? 'Standard input' : file}, ${cause.message}. Nothing was changed.`;
    throw new CommandError(exitCodes.failed, message, { cause });
  }
}

/** Refuses an input with keys that the token may not write. Otherwise the import would write the other keys, and could never be completed. */
async function checkLimits({ client }: Context, { text }: CheckedImport): Promise<void> {
  // A proxy may hide this route. The writes report every other failure.
  const access = await client
    .request({ path: '/access' }, Access, { timeoutMs: accessTimeoutMs })
    .catch(() => null);
  const prefixes = access?.limits?.write;
  if (prefixes === undefined) return;
  for (const { key } of itemsIn(text)) {
    if (isWithin(prefixes, key)) continue;
    const message = `Your token may not write the key ${quotedStart(key)}. Nothing was changed. Take such keys out of the input, or use another token.`;
    throw new CommandError(exitCodes.failed, message);
  }
}

function failureAfter(imported: number, total: number, errors: readonly unknown[]): unknown {
  const cause = errors.find((error) => exitCodeOf(error) === exitCodes.unknownOutcome) ?? errors[0];
  if (imported === 0) return cause;
  const advice = hasCode(cause, 'quota-exceeded') ? 'Free some space, and run' : 'Run';
  const message =
    `The import has stopped after at least ${imported} of ${keyCount(total)}. ${advice} it again to write all of them.\n` +
    `The write that failed: ${messageOf(cause)}`;
  return new CommandError(exitCodes.unknownOutcome, message, { cause });
}
