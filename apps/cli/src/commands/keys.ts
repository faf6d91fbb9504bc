import type { FencedOptions, SetOptions } from '@quorate/client';
import { jsonOf, printable } from '@quorate/client/transfer';
import { type Consistency, type KeyValue, maxValueBytes } from '@quorate/contract';
import { type Context, show, showChange } from '../context.js';
import { CommandError, exitCodes } from '../errors.js';
import { keyCount } from '../output/key-count.js';
import { readAll } from '../read-all.js';

/** Prints only the bytes of the value, without a newline, so that a stored file is returned unchanged. */
export async function get(
  context: Context,
  key: string,
  options: { consistency: Consistency },
): Promise<void> {
  const entry = await context.client.getEntry(key, options);
  if (entry === null) throw new CommandError(exitCodes.notFound, `There is no key ${jsonOf(key)}.`);
  const { value, encoding, index, ttlMs, lease } = entry;
  await context.print(
    context.json ? `${jsonOf({ key, value, encoding, index, ttlMs, lease })}\n` : entry.bytes(),
  );
}

/** Writes `value`, or standard input if there is none. */
export async function set(
  context: Context,
  key: string,
  value: string | undefined,
  { ttl, ...options }: SetOptions & { ttl?: number },
): Promise<void> {
  const body = value ?? (await readAll(context.input(), maxValueBytes, 'Store a smaller value.'));
  const answer = await context.client.set(key, body, { ...options, ttlMs: ttl });
  await showChange(context, answer, `written by entry ${answer.index}`);
}

export async function remove(
  context: Context,
  key: string,
  { prefix, ...options }: FencedOptions & { prefix?: true },
): Promise<void> {
  if (prefix) return removePrefix(context, key, options);
  const answer = await context.client.remove(key, options);
  await showChange(context, answer, answer.existed ? 'removed' : 'the key did not exist');
}

async function removePrefix(
  context: Context,
  prefix: string,
  options: FencedOptions,
): Promise<void> {
  if (prefix === '') {
    const message =
      'The prefix is empty, so it would match all keys. Nothing was changed. Is a shell variable not set?';
    throw new CommandError(exitCodes.usage, message);
  }
  const answer = await context.client.removePrefix(prefix, options);
  await showChange(context, answer, `removed ${keyCount(answer.removed)}`);
}

export async function list(context: Context, prefix = ''): Promise<void> {
  for await (const entry of context.client.list(prefix)) {
    await show(context, entry, entryLine(entry));
  }
}

/** Escapes key and value, so that they stay on one line and cannot control the terminal. */
export function entryLine({
  key,
  value,
  encoding,
}: Pick<KeyValue, 'key' | 'value' | 'encoding'>): string {
  return `${printable(key)}\t${encoding === 'utf8' ? jsonOf(value) : `base64:${value}`}`;
}
