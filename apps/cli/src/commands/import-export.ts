import { Access, isWithin, shellSafeJson } from '@quorate/contract';
import {
  BadLine,
  type CheckedImport,
  checkImport,
  exportLines,
  itemsIn,
  jsonOf,
  maxImportBytes,
  printable,
  writeImport,
} from '@quorate/transfer';
import { type Context, showChange } from '../context.js';
import { CommandError, exitCodeOf, exitCodes, hasCode, messageOf } from '../errors.js';
import { bytesOf, readAll } from '../input.js';
import { keyCount } from '../output.js';
import { explainWildcard } from './literal-prefix.js';

const accessTimeoutMs = 3000;

/** Prints the keys with the prefix as JSON Lines, for `import`. */
export async function exportKeys(context: Context, prefix = ''): Promise<void> {
  let keys = 0;
  for await (const line of exportLines(context.client, prefix)) {
    await context.print(shellSafeJson(line));
    keys += 1;
    context.progress(`exported ${keyCount(keys)}`);
  }
  if (keys === 0 && prefix !== '') {
    context.printError(`quorate: warning: No key begins with ${jsonOf(prefix)}.\n`);
    explainWildcard(context, prefix);
  }
}

/** Checks a whole file, or standard input, and then writes its keys. */
export async function importKeys(context: Context, file = '-'): Promise<void> {
  const input = await readAndCheck(context, file);
  const { total } = input;
  await checkLimits(context, input);
  for (const warning of input.warnings) context.printError(`quorate: warning: ${warning}\n`);
  context.progress(`imported 0 of ${keyCount(total)}`);
  for await (const { imported, errors } of writeImport(context.client, input)) {
    if (errors.length > 0) throw failureAfter(imported, total, errors);
    context.progress(`imported ${imported} of ${keyCount(total)}`);
  }
  await showChange(context, { imported: total }, `imported ${keyCount(total)}`);
}

async function readAndCheck(context: Context, file: string) {
  context.progress('checking the input');
  const bytes = await readAll(bytesOf(context, file), maxImportBytes, 'Import it in parts.');
  try {
    return checkImport(bytes);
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
    const message = `Your token may not write the key ${printable(key)}. Nothing was changed. Take such keys out of the input, or use another token.`;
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
