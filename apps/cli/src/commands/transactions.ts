import type { IncrementOptions, OperationResult, Transaction } from '@quorate/client';
import { maxBatchBytes } from '@quorate/contract';
import { decodeText } from '@quorate/system';
import { printable } from '@quorate/transfer';
import { type Context, showChange } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { bytesOf, readAll } from '../input.js';
import { entryLine } from './keys.js';

export async function increment(
  context: Context,
  key: string,
  { ttl, ...options }: IncrementOptions & { ttl?: number },
): Promise<void> {
  const value = await context.client.increment(key, { ...options, ttlMs: ttl });
  await showChange(context, { value }, String(value));
}

/** Runs the transaction in a file, or in standard input. */
export async function txn(context: Context, file = '-'): Promise<void> {
  const bytes = await readAll(bytesOf(context, file), maxBatchBytes, 'Use smaller transactions.');
  const answer = await context.client.txn(parse(bytes));
  const heading = `entry ${answer.index} ran "${answer.succeeded ? 'then' : 'else'}"`;
  await showChange(context, answer, [heading, ...answer.results.map(resultLine)].join('\n'));
  if (!answer.succeeded) {
    throw new CommandError(exitCodes.conditionFailed, 'A condition was false.');
  }
}

/** The client checks the shape. */
function parse(bytes: Uint8Array): Transaction {
  try {
    return JSON.parse(decodeText(bytes, { fatal: true })) as Transaction;
  } catch (cause) {
    const message = `The transaction is not JSON: ${printable(messageOf(cause))}. Nothing was changed.`;
    throw new CommandError(exitCodes.usage, message, { cause });
  }
}

function resultLine({ type, found, existed, value }: OperationResult): string {
  switch (type) {
    case 'get':
      return found ? entryLine(found) : 'the key does not exist';
    case 'set':
      return 'written';
    case 'remove':
      return existed ? 'removed' : 'the key did not exist';
    case 'touch':
      return existed ? 'touched' : 'the key does not exist';
    case 'increment':
      return String(value);
  }
}
