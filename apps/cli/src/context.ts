import type { Client } from '@quorate/client';
import { type NodeStatus, shellSafeJson } from '@quorate/contract';
import { jsonOf } from '@quorate/transfer';
import { CommandError, exitCodeOf, exitCodes, messageOf } from './errors.js';
import type { Output } from './output.js';

/** The output of a command, in the format that the user wants. */
export interface Printer extends Output {
  /** Whether to print JSON instead of readable text. */
  readonly json: boolean;
}

/** Input and output of a command that needs no cluster. */
export interface LocalContext extends Printer {
  /** Standard input. */
  input(): AsyncIterable<Uint8Array>;
}

/** Input, output and the connection of a command. */
export interface Context extends LocalContext {
  readonly client: Client;
  /** A client of only this node, with the same token and timeout. It closes with the command. */
  nodeAt(url: string): Client;
  /** The status at each URL, whatever its cluster; null without a response. Empty for one URL. */
  statusesAtUrls(): Promise<(NodeStatus | null)[]>;
}

/** Prints a result as one line of JSON or, by default, as this text. */
export function show(printer: Printer, result: unknown, text: string): Promise<void> {
  return printer.print(`${printer.json ? jsonFor(result) : text}\n`);
}

/** Prints the result of a change. If that fails, the exit code does not say that nothing was changed. */
export async function showChange(printer: Printer, result: unknown, text: string): Promise<void> {
  try {
    await show(printer, result, text);
  } catch (cause) {
    if (exitCodeOf(cause) === exitCodes.done) return;
    const message = `${messageOf(cause)} The command itself has succeeded: ${text}.`;
    throw new CommandError(exitCodes.unknownOutcome, message, { cause });
  }
}

/** The line that `--json` prints for a result. */
export function jsonFor(result: unknown): string {
  return shellSafeJson(jsonOf(result));
}
