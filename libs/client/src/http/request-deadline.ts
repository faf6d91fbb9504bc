import { nodeProcess } from '../runtime.js';
import { Deadline } from '../time/deadline.js';
import { isAnyLookupPending } from './lookup-queue.js';

const checkMs = 250;
/** The application's own lookups may never cease. `fetch` abandons a connection after the same time. */
const maxExtensionMs = 10_000;
const requestWritten = 'undici:client:sendHeaders';

/** A unique header value of the latest request with each signal. */
export const requestMarks = new WeakMap<AbortSignal, string>();

/**
 * The client's own timeout for one request. It begins when the DNS lookup has ended, because a slow name server says
 * nothing about the node.
 *
 * `fetch` does not report its lookups, and a second lookup would wait in the same queue. But the request's lookup has ended
 * once `fetch` writes the request to a connection, or once the process has no pending lookup. Only Node.js reports either.
 */
export class RequestDeadline {
  /** Whether the lookup is known to have ended. */
  hasResolved = false;
  #deadline: Deadline;
  #check: ReturnType<typeof setInterval> | undefined;
  readonly #diagnostics = nodeProcess()?.getBuiltinModule?.('diagnostics_channel');

  /**
   * @param signal identifies the request
   * @param onCheck learns whether the lookup may still be pending
   */
  constructor(
    url: string,
    private readonly signal: AbortSignal,
    ms: number,
    onEnd: () => void,
    onCheck: (isPending: boolean) => void,
  ) {
    this.#deadline = new Deadline(ms, onEnd);
    if (!hasHostName(url)) return;
    this.#diagnostics?.subscribe(requestWritten, this.#onWrite);
    let extensionMs = checkMs;
    this.#check = setInterval(() => {
      const isPending = this.mayBeResolving;
      this.hasResolved = !isPending;
      onCheck(isPending);
      if (!isPending) return this.#stopChecking();
      if ((extensionMs += checkMs) > maxExtensionMs) return;
      this.#deadline.stop();
      this.#deadline = new Deadline(ms + checkMs, onEnd);
    }, checkMs);
  }

  get mayBeResolving(): boolean {
    return this.#check !== undefined && !this.hasResolved && isAnyLookupPending();
  }

  stop(): void {
    this.#stopChecking();
    this.#deadline.stop();
  }

  #stopChecking(): void {
    clearInterval(this.#check);
    this.#check = undefined;
    this.#diagnostics?.unsubscribe(requestWritten, this.#onWrite);
  }

  readonly #onWrite = (event: unknown): void => {
    const own = requestMarks.get(this.signal);
    this.hasResolved ||=
      own !== undefined && String((event as { headers: unknown }).headers).includes(own);
  };
}

function hasHostName(url: string): boolean {
  return /^https?:\/\/(?!\[|[\d.]+(:|\/|$))/.test(url);
}
