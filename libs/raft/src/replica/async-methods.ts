import { CannotApplyError } from '../errors.js';
import { warn } from '../platform.js';

const slowRestorationMs = 10_000;
const slowRestoration = `A restoration's write or finish has not settled for ${slowRestorationMs / 1000} s. Quorate keeps waiting, and applies no entries meanwhile. Check that the restoration does not wait for its own node.`;

/** A `Restoration` as its callers must treat it: a method that is declared `void` can return a promise. */
export interface AsyncRestoration {
  write(chunk: Uint8Array): unknown;
  finish(): unknown;
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as { then?: unknown } | null | undefined)?.then === 'function';
}

/**
 * Waits for the result of a restoration's method. There is no timeout, because the method could still change the state afterwards.
 * @param stopped ends the wait, without an error
 */
export async function restorationStep(result: unknown, stopped?: AbortSignal): Promise<void> {
  if (!isThenable(result)) return;
  const timer = setTimeout(() => warn(slowRestoration), slowRestorationMs);
  let stop!: (event: Event) => void;
  try {
    await new Promise((resolve, reject) => {
      stop = resolve;
      stopped?.addEventListener('abort', stop);
      result.then(resolve, reject);
    });
  } finally {
    clearTimeout(timer);
    stopped?.removeEventListener('abort', stop);
  }
}

export const makeSynchronous =
  'The node does not wait for it, so commands would overlap, and updates would be lost. Make it synchronous, and do asynchronous work before propose or after it.';

/** Returns the result of a state machine's method. @throws CannotApplyError if it is a promise */
export function synchronous<T>(method: string, result: T): T {
  if (!isThenable(result)) return result;
  // Its rejection would end the process before the error below is reported.
  if (result instanceof Promise) result.catch(() => undefined);
  throw new CannotApplyError(`${method} returned a promise. ${makeSynchronous}`);
}
