import { hasCode, QuorateError } from '../error.js';
import { Call, type KnowsOutage } from '../routing/call.js';

/** Far below the cluster's limit for one lock, which all clients share. Each of these requests also takes a connection. */
const maxRequestsForLock = 100;

interface Queue {
  requests: number;
  readonly waiting: Set<Call<void>>;
}

/** Lets the calls of one client for one lock wait here, in order, while it has enough requests for it in the cluster. */
export class LocalQueues {
  readonly #byName = new Map<string, Queue>();

  constructor(private readonly router: KnowsOutage) {}

  /** Returns the part of `waitMs` that is left. Call `leave` once, when the request has ended. */
  async enter(
    name: string,
    { waitMs, signal }: { readonly waitMs: number; readonly signal: AbortSignal | undefined },
  ): Promise<{ waitMs: number; leave: () => void }> {
    const queue = this.#byName.get(name) ?? { requests: 0, waiting: new Set() };
    this.#byName.set(name, queue);
    let leftMs = waitMs;
    if (queue.requests < maxRequestsForLock) queue.requests++;
    else {
      const call = new Call<void>({ timeoutMs: waitMs, signal });
      call.queuedFor = this.router;
      queue.waiting.add(call);
      await call.result.catch((error: unknown) => {
        queue.waiting.delete(call);
        throw hasCode(error, 'timeout') ? lockHeld(name) : error;
      });
      leftMs = Math.ceil(call.leftMs);
    }
    return { waitMs: leftMs, leave: () => this.#passOn(name, queue) };
  }

  #passOn(name: string, queue: Queue): void {
    for (const call of queue.waiting) {
      queue.waiting.delete(call);
      if (call.isOpen) return call.resolve();
    }
    if (--queue.requests === 0) this.#byName.delete(name);
  }
}

export function lockHeld(
  name: string,
  answer?: Pick<QuorateError, 'status' | 'url'>,
): QuorateError {
  const message = `The lock '${name}' is held. Nothing was changed. Wait longer, or try again later.`;
  return new QuorateError('lock-held', message, { retryable: true, ...answer });
}
