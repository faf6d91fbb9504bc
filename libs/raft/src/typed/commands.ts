/** The commands of typed state, and their results. Both are JSON, with values as tokens. */
import { isError, messageOf } from '../any-error.js';
import { RaftError } from '../errors.js';
import { must } from '../node/settings.js';
import { decode, encode, isLiteral, type Literal, type Token } from '../values/tokens.js';
import { UnstorableError } from '../values/unstorable.js';

/** Half the limit of a command, so that a call fits into any batch. */
const maxValueBytes = 4 * 1024 * 1024;

export type Call = readonly [action: string, ...args: (Literal | Token[])[]];
export type TypedCommand = { readonly initial: Token[] } | { readonly calls: readonly Call[] };

/** A result that is a number, or JSON: the tokens of another result, or `{ error }` with those of an error's fields. */
export type Answer = number | string;
/** One for each call of a command. */
export type Answers = readonly Answer[];

const ownCommands = new WeakSet<Uint8Array>();
const noResult = JSON.stringify(encode(undefined, 'result'));

export function featureOf(action: string): string {
  return `action:${action}`;
}

/** @throws RaftError `invalid-argument` */
export function encodeCall(action: string, args: readonly unknown[]): string {
  return checked(`the arguments of ${action}`, () => [
    action,
    ...args.map((arg, position) =>
      isLiteral(arg) ? arg : encode(arg, `${action}: arguments[${position}]`),
    ),
  ]);
}

export function argumentsOf([, ...args]: Call): unknown[] {
  return args.map((arg) => (Array.isArray(arg) ? decode(arg) : arg));
}

export function callsCommand(calls: readonly string[]): Uint8Array {
  return commandOf(`{"calls":[${calls.join(',')}]}`);
}

/** @throws RaftError `invalid-argument` */
export function initialCommand(state: object): Uint8Array {
  return commandOf(checked('the initial state', () => ({ initial: encode(state, 'state') })));
}

function commandOf(json: string): Uint8Array {
  const command = Buffer.from(json);
  ownCommands.add(command);
  return command;
}

/**
 * Other bytes must not reach the log. There they look like the commands of another program, and stop every replica.
 * @throws RaftError `command-failed`
 */
export function mustBeOwn(command: Uint8Array): void {
  if (ownCommands.has(command)) return;
  const message = 'typed state takes no bytes. Nothing was changed. Call one of its actions.';
  throw new RaftError('command-failed', message, final);
}

/** null if the bytes are something else. */
export function decodeCommand(data: Uint8Array): TypedCommand | null {
  const text = new TextDecoder().decode(data);
  return /^\{"(calls|initial)":\[/.test(text) ? (JSON.parse(text) as TypedCommand) : null;
}

/** @throws UnstorableError */
export function resultAnswer(result: unknown): Answer {
  if (result === undefined) return noResult;
  if (isLiteral(result)) return typeof result === 'number' ? result : JSON.stringify([result]);
  return JSON.stringify(encode(result, 'result'));
}

/** Keeps the name, the message, and the other fields that can be stored. */
export function errorAnswer(error: unknown): string {
  const isObject = typeof error === 'object' && error !== null;
  const own = isObject ? Object.entries(error).filter(([, value]) => isStorable(value)) : [];
  const fields = {
    name: isError(error) ? error.name : 'Error',
    message: isObject && !isError(error) ? 'it threw an object' : messageOf(error),
    ...Object.fromEntries(own),
  };
  return JSON.stringify({ error: encode(fields, 'error') });
}

/** A new copy of the result. @throws RaftError `command-failed` if the action threw */
export function resultOf(action: string, answer: Answer = noResult): unknown {
  if (typeof answer === 'number') return answer;
  if (answer === noResult) return undefined;
  const parsed = JSON.parse(answer) as Token[] | { error: Token[] };
  if (Array.isArray(parsed)) return decode(parsed);
  const cause = Object.assign(new Error(), decode(parsed.error));
  const message = `${action} failed, and nothing was changed: ${cause.message}`;
  throw new RaftError('command-failed', message, { ...final, cause });
}

const final = { outcome: 'not-applied', retryable: false } as const;

function checked(name: string, build: () => unknown): string {
  try {
    const text = JSON.stringify(build());
    must(Buffer.byteLength(text) <= maxValueBytes, name, 'at most 4 MiB when encoded');
    return text;
  } catch (error) {
    if (!(error instanceof UnstorableError)) throw error;
    throw new RaftError('invalid-argument', `${error.message}. Nothing was changed.`, final);
  }
}

function isStorable(value: unknown): boolean {
  try {
    encode(value, '');
    return true;
  } catch {
    return false;
  }
}
