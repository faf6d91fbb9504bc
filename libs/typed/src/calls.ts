/** Calls of actions, and their results. Both are JSON, with values as tokens. */
import { RaftError } from '@quorate/raft';
import { isError, messageOf, must, UnstorableError } from '@quorate/raft/typed-support';
import { decode, encode, isLiteral, type Literal, type Token } from './values/value-codec.js';

/** Half the limit of a command, so that a call fits into any batch. */
const maxValueBytes = 4 * 1024 * 1024;

export type Call = readonly [action: string, ...args: (Literal | Token[])[]];

/** A result that is a number, or JSON: the tokens of another result, or `{ error }` with those of an error's fields. */
export type EncodedResult = number | string;

export const final = { outcome: 'not-applied', retryable: false } as const;

const noResult = JSON.stringify(encode(undefined, 'result'));

/** @throws RaftError `invalid-argument` */
export function encodeCall(action: string, args: readonly unknown[]): string {
  return checkedJson(`the arguments of ${action}`, () => [
    action,
    ...args.map((arg, position) =>
      isLiteral(arg) ? arg : encode(arg, `${action}: arguments[${position}]`),
    ),
  ]);
}

export function argumentsOf([, ...args]: Call): unknown[] {
  return args.map((arg) => (Array.isArray(arg) ? decode(arg) : arg));
}

/** A list of encoded calls. An idempotency key keeps the fingerprint of this text, so it must not change. */
export function callsText(calls: readonly string[]): string {
  return `{"calls":[${calls.join(',')}]}`;
}

/** @throws UnstorableError */
export function resultAnswer(result: unknown): EncodedResult {
  if (result === undefined) return noResult;
  if (isLiteral(result)) return typeof result === 'number' ? result : JSON.stringify([result]);
  return JSON.stringify(encode(result, 'result'));
}

/** Keeps the name, the message, and the other fields that can be stored. */
export function errorAnswer(error: unknown): string {
  const fields = [
    ['name', isError(error) ? error.name : 'Error'],
    ['message', reasonOf(error)],
    ...Object.entries(Object.getOwnPropertyDescriptors(isObject(error) ? error : {}))
      .filter(([, { enumerable }]) => enumerable)
      .map(([name, { value }]): unknown[] => [name, value]),
  ];
  const storable: unknown = Object.fromEntries(fields.filter(isStorable));
  return JSON.stringify({ error: encode(storable, 'error') });
}

/** A new copy of the result. @throws RaftError `command-failed` if the action threw */
export function resultOf(action: string, answer: EncodedResult): unknown {
  if (typeof answer === 'number') return answer;
  if (answer === noResult) return undefined;
  const parsed = JSON.parse(answer) as Token[] | { error: Token[] };
  if (Array.isArray(parsed)) return decode(parsed);
  throw actionFailed(action, Object.assign(new Error(), decode(parsed.error)));
}

export function actionFailed(action: string, cause: unknown): RaftError {
  const message = `${action} failed, and nothing was changed: ${reasonOf(cause)}`;
  return new RaftError('command-failed', message, { ...final, cause });
}

/** The message of anything that an application throws. */
export function reasonOf(error: unknown): string {
  return isObject(error) && !isError(error) ? 'it threw an object' : messageOf(error);
}

/** @throws RaftError `invalid-argument` if the value is too large, or cannot be stored */
export function checkedJson(name: string, build: () => unknown): string {
  try {
    const text = JSON.stringify(build());
    must(Buffer.byteLength(text) <= maxValueBytes, name, 'at most 4 MiB when encoded');
    return text;
  } catch (error) {
    if (!(error instanceof UnstorableError)) throw error;
    throw new RaftError('invalid-argument', `${error.message}. Nothing was changed.`, final);
  }
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function isStorable(value: unknown): boolean {
  try {
    encode(value, '');
    return true;
  } catch {
    return false;
  }
}
