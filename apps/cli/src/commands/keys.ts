import type { WriteOptions } from '@quorate/client';
import { type Consistency, type KeyValue, maxValueBytes } from '@quorate/contract';
import { type Context, show, showChange } from '../context.js';
import { CommandError, exitCodes } from '../errors.js';
import { jsonOf, keyCount, printable } from '../output/text.js';
import { readAll } from '../read-all.js';

/** Prints only the bytes of the value, without a newline, so that a stored file is returned unchanged. */
export async function get(
  context: Context,
  key: string,
  options: { consistency: Consistency },
): Promise<void> {
  const entry = await context.client.getEntry(key, options);
  if (entry === null) throw new CommandError(exitCodes.notFound, `There is no key ${jsonOf(key)}.`);
  const { value, encoding, index } = entry;
  await context.print(
    context.json ? `${jsonOf({ key, value, encoding, index })}\n` : entry.bytes(),
  );
}

/** Writes `value`, or standard input if there is none. */
export async function set(
  context: Context,
  key: string,
  value: string | undefined,
  condition: WriteOptions,
): Promise<void> {
  const body = value ?? (await readAll(context.input(), maxValueBytes, 'Store a smaller value.'));
  const answer = await context.client.set(key, body, condition);
  await showChange(context, answer, `written by entry ${answer.index}`);
}

export async function remove(
  context: Context,
  key: string,
  { prefix }: { prefix?: true },
): Promise<void> {
  if (prefix) return removePrefix(context, key);
  const answer = await context.client.remove(key);
  await showChange(context, answer, answer.existed ? 'removed' : 'the key did not exist');
}

async function removePrefix(context: Context, prefix: string): Promise<void> {
  if (prefix === '') {
    const message =
      'The prefix is empty, so it would match all keys. Nothing was changed. Is a shell variable not set?';
    throw new CommandError(exitCodes.usage, message);
  }
  const answer = await context.client.removePrefix(prefix);
  await showChange(context, answer, `removed ${keyCount(answer.removed)}`);
}

export async function list(context: Context, prefix = ''): Promise<void> {
  for await (const entry of context.client.list(prefix)) await show(context, entry, line(entry));
}

/** Escapes key and value, so that they stay on one line and cannot control the terminal. */
function line({ key, value, encoding }: KeyValue): string {
  return `${printable(key)}\t${encoding === 'utf8' ? jsonOf(value) : `base64:${value}`}`;
}
