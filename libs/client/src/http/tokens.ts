import { isError, must, QuorateError } from '../error.js';
import { awaitAdvice } from '../failures/advice.js';
import type { NodeOptions } from '../options.js';
import { onAbort } from '../time/on-abort.js';

/** The nodes and the client do not get a new token at the same moment. A refusal that lasts longer is final. */
const rotationMs = 60_000;

type Source = Extract<NodeOptions['token'], () => unknown>;

/**
 * The token of a client. If the option is a function, it is called before the first request, and again after a node
 * rejects the token.
 */
export class Tokens {
  /** Empty if there is no token. null if the function has to be called. */
  current: string | null;
  readonly #source: Source | null;
  #asking: Promise<string> | null = null;
  #wasAccepted = false;
  #refusedSince: number | null = null;

  /** @throws QuorateError `invalid-argument` */
  constructor(given: NodeOptions['token']) {
    this.#source = typeof given === 'function' ? given : null;
    this.current = typeof given === 'function' ? null : checked(given);
  }

  /** Concurrent requests share one call of the function. Rejects with `unauthorized` if it returns no token. */
  async ask(signal: AbortSignal): Promise<string> {
    const asking = (this.#asking ??= (async () => checked(await this.#source?.()))());
    let stopListening: (() => void) | undefined;
    try {
      return (this.current = await new Promise<string>((resolve, reject) => {
        asking.then(resolve, reject);
        const abort = () => reject(new Error('It has not returned in time.'));
        if (signal.aborted) abort();
        stopListening = onAbort(signal, abort);
      }));
    } catch (cause) {
      const message = `The function for the token has failed. ${isError(cause) ? cause.message : String(cause)}`;
      throw new QuorateError('unauthorized', message, { ...this.refused(), cause });
    } finally {
      stopListening?.();
      if (this.#asking === asking) this.#asking = null;
    }
  }

  accepted(): void {
    this.#wasAccepted = true;
    this.#refusedSince = null;
  }

  /**
   * Classifies the error after a node has rejected the token. During a rotation, another node or a later attempt may
   * accept the token.
   */
  refused(): Partial<Pick<QuorateError, 'about' | 'retryable'>> {
    if (this.#source === null) return {};
    this.current = null;
    this.#refusedSince ??= performance.now();
    const isRotating = this.#wasAccepted && performance.now() - this.#refusedSince < rotationMs;
    return isRotating ? { about: 'node', retryable: true } : {};
  }
}

function checked(given: unknown): string {
  const text = given ?? '';
  must(typeof text === 'string', `The token must be a string.${awaitAdvice(text)}`);
  // A token from a file often has a line break or a byte order mark.
  const token = text.trim();
  must(!/^Bearer\s/i.test(token), 'Leave out "Bearer " before the token: the client adds it.');
  must(
    /^[\x21-\x7e]*$/.test(token),
    'The token may have only visible ASCII characters, and no spaces.',
  );
  return token;
}
