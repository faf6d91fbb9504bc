import { warn } from '../platform.js';
import { warnOnce } from '../warn-once.js';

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

/** Calls a method that changes the state at a log entry, and warns if the method is async. */
export function callSynchronous<T>(name: string, method: () => T): T {
  const result = method();
  if (result instanceof Promise) {
    warnOnce(
      `${name} is async. The node does not wait for it, so commands overlap and the states of members can differ. Make it synchronous.`,
    );
  }
  return result;
}
