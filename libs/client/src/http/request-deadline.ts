import { hasNodeFunctions } from '../runtime.js';
import { Deadline } from '../time/deadline.js';
import { pause } from '../time/pause.js';

const checkMs = 250;
/** The application's own lookups may never cease. */
const maxQueueMs = 60_000;

/**
 * The client's own timeout for one request. It begins when the DNS lookup has ended, because a slow name server says
 * nothing about the node.
 *
 * `fetch` does not report its lookups, and a second lookup would wait in the same queue. But Node.js lists the pending
 * lookups of the process, so the request's lookup has ended as soon as that list is empty. Other runtimes have no list.
 */
export class RequestDeadline {
  #deadline: Deadline;
  readonly #check: ReturnType<typeof setInterval> | undefined;

  /** @param onCheck learns whether the lookup is still pending */
  constructor(url: string, ms: number, onEnd: () => void, onCheck: (isPending: boolean) => void) {
    this.#deadline = new Deadline(ms, onEnd);
    if (!hasHostName(url)) return;
    this.#check = setInterval(() => {
      const isPending = isAnyLookupPending();
      onCheck(isPending);
      if (!isPending) return clearInterval(this.#check);
      this.#deadline.stop();
      this.#deadline = new Deadline(ms + checkMs, onEnd);
    }, checkMs);
  }

  stop(): void {
    clearInterval(this.#check);
    this.#deadline.stop();
  }
}

/** Waits until a new lookup would not queue behind others. */
export async function untilLookupsEnd(): Promise<void> {
  for (let ms = 0; ms < maxQueueMs && isAnyLookupPending(); ms += checkMs) await pause(checkMs);
}

function hasHostName(url: string): boolean {
  return /^https?:\/\/(?!\[|[\d.]+(:|\/|$))/.test(url);
}

function isAnyLookupPending(): boolean {
  const globals: { process?: Partial<typeof process> } = hasNodeFunctions() ? globalThis : {};
  return globals.process?.getActiveResourcesInfo?.().includes('GetAddrInfoReqWrap') === true;
}
