import { QuorateError } from '@quorate/client';
import { jsonOf, printable } from '@quorate/transfer';

/** Scripts rely on these codes. `quorate --help` lists them. */
export const exitCodes = {
  done: 0,
  /** Nothing was changed. */
  failed: 1,
  usage: 2,
  notFound: 3,
  conditionFailed: 4,
  /** The change, or a part of it, may have been applied. */
  unknownOutcome: 5,
} as const;

/** Ends the command with this exit code. An empty message is not printed. */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  constructor(
    readonly exitCode: number,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

export function exitCodeOf(error: unknown): number {
  if (error instanceof CommandError) return error.exitCode;
  if (!(error instanceof QuorateError)) return exitCodes.failed;
  if (error.outcome === 'unknown') return exitCodes.unknownOutcome;
  // Another server, or a missing route as on a node without the store, says nothing about a key.
  if (error.code === 'not-a-node' || error.code === 'not-found') return exitCodes.failed;
  if (error.status === 404) return exitCodes.notFound;
  if (error.status === 412 || ['lock-held', 'lock-lost'].includes(error.code)) {
    return exitCodes.conditionFailed;
  }
  const isInvalid = error.status === 400 || error.code === 'invalid-argument';
  return isInvalid ? exitCodes.usage : exitCodes.failed;
}

/** The message of an error, with the option or variable that may help. */
export function messageOf(error: unknown): string {
  if (error instanceof QuorateError) return escaped(error.message) + adviceFor(error);
  return error instanceof Error ? error.message : String(error);
}

/** Writes control characters as JSON does. A message may have a key, which must not control the terminal. */
export function escaped(text: string): string {
  return text.replaceAll(/[^ -~]/gu, (one) =>
    printable(one) === one ? one : jsonOf(one).slice(1, -1),
  );
}

function adviceFor({ status, code }: QuorateError): string {
  if (code === 'not-bootstrapped') return ' `quorate status` says what the node is waiting for.';
  const isAboutUrl = code === 'not-a-node' || (code === 'unreachable' && status === null);
  return isAboutUrl ? ' --url or QUORATE_URL names the nodes.' : '';
}

/** Whether this is the system's error with this code, for example `EPIPE`. */
export function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}
