import { createReadStream } from 'node:fs';
import { type Context, showChange } from '../context.js';
import { CommandError, exitCodeOf, exitCodes, messageOf } from '../errors.js';
import { BadLine } from '../import/bad-line.js';
import { decodeText } from '../import/decode-text.js';
import { type Item, itemsIn } from '../import/items.js';
import { keyCount } from '../output/text.js';
import { readAll } from '../read-all.js';

/** The input is held as one string, and V8 has none of 512 MiB. */
const maxInputBytes = 500 * 2 ** 20;
const maxGroupKeys = 1000;
const maxGroupBytes = 4 * 2 ** 20;

/** Checks a whole file, or standard input, and then writes its keys. */
export async function importKeys(context: Context, file = '-'): Promise<void> {
  const { text, total } = await readAndCheck(context, file);
  let imported = 0;
  for (const group of groupsOf(itemsIn(text))) {
    context.progress(`imported ${imported} of ${keyCount(total)}`);
    const results = await Promise.allSettled(
      [...group.values()].map(({ key, value, ttlMs }) => context.client.set(key, value, { ttlMs })),
    );
    const errors = results
      .filter((each) => each.status === 'rejected')
      .map((each): unknown => each.reason);
    imported += group.size - errors.length;
    if (errors.length > 0) throw failureAfter(imported, total, errors);
  }
  await showChange(context, { imported }, `imported ${keyCount(imported)}`);
}

async function readAndCheck(context: Context, file: string) {
  context.progress('checking the input');
  const source = file === '-' ? context.input() : createReadStream(file);
  const bytes = await readAll(source, maxInputBytes, 'Import it in parts.');
  try {
    const text = decodeText(bytes);
    const warnings = new Set<string>();
    const items = itemsIn(text, warnings);
    let total = 0;
    while (!items.next().done) total += 1;
    if (total === 0) warnings.add('The input has no keys. Has its export failed?');
    for (const warning of warnings) context.printError(`quorate: warning: ${warning}\n`);
    return { text, total };
  } catch (cause) {
    if (!(cause instanceof BadLine)) throw cause;
    const message = `${file === '-' ? 'Standard input' : file}, ${cause.message}. Nothing was changed.`;
    throw new CommandError(exitCodes.failed, message, { cause });
  }
}

/** The items to write at the same time. A repeated key begins a new group, so that its last value stays. */
function* groupsOf(items: Iterable<Item>): Generator<Map<string, Item>> {
  let group = new Map<string, Item>();
  let bytes = 0;
  for (const item of items) {
    const { key, value } = item;
    if (group.size === maxGroupKeys || bytes >= maxGroupBytes || group.has(key)) {
      yield group;
      group = new Map();
      bytes = 0;
    }
    group.set(key, item);
    bytes += value.length;
  }
  yield group;
}

function failureAfter(imported: number, total: number, errors: readonly unknown[]): unknown {
  const cause = errors.find((error) => exitCodeOf(error) === exitCodes.unknownOutcome) ?? errors[0];
  if (imported === 0) return cause;
  const message =
    `The import has stopped after at least ${imported} of ${keyCount(total)}. Run it again to write all of them.\n` +
    `The write that failed: ${messageOf(cause)}`;
  return new CommandError(exitCodes.unknownOutcome, message, { cause });
}
