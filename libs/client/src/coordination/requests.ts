import { closedError, hasCode } from '../error.js';
import { isTemporary } from '../failures/failure-kind.js';
import type { HttpRequest, Schema } from '../http/endpoint.js';
import type { CallTerms, Effect } from '../routing/call.js';
import type { KnownNode } from '../routing/known-node.js';
import type { Nodes } from '../routing/nodes.js';
import { callAlone, type Router } from '../routing/router.js';
import { onAbort } from '../time/on-abort.js';
import { now, type Instant } from './instant.js';

const maxStarting = 64;
/** After this time a task no longer counts, because it may wait for a lock or for the end of an outage. */
const startingMs = 250;

/** Sends the requests of leases and locks. They need no session, because a second copy changes nothing. */
export class Requests {
  readonly acquisitions = new Pacer();
  /** They have their own queue, so that no waiter delays the release that it waits for. */
  readonly releases = new Pacer();
  readonly #closed = new AbortController();

  constructor(
    private readonly nodes: Nodes,
    readonly router: Router,
    private readonly timeoutMs: number,
  ) {}

  /** `sentAt` is the time at which the answered attempt began. */
  call<T>(
    effect: Effect,
    terms: Partial<CallTerms>,
    attempt: (node: KnownNode, signal: AbortSignal) => Promise<T>,
  ): Promise<{ answer: T; sentAt: Instant }> {
    const allTerms = { timeoutMs: this.timeoutMs, signal: undefined, ...terms };
    return callAlone(this.router, { target: 'leader', effect }, allTerms, async (node, signal) => {
      const sentAt = now();
      return { answer: await attempt(node, signal), sentAt };
    });
  }

  send<T>(
    request: HttpRequest,
    schema: Schema<T>,
    terms: Partial<CallTerms>,
  ): Promise<{ answer: T; sentAt: Instant }> {
    // A lease or a grant that the caller never learns of ends without any effect, so it leaves no outcome in doubt.
    const effect = request.method === 'DELETE' ? 'idempotent-write' : 'read';
    return this.call(effect, terms, (node, signal) => node.json(request, schema, signal));
  }

  /** Whether to wait for the end of this error. Waiting would only hide wrong URLs, or the need for an upgrade. */
  readonly isWorthWaiting = (error: unknown): boolean =>
    isTemporary(error) &&
    !hasCode(error, 'older-member') &&
    this.nodes.given.some(({ report }) => report !== null);

  /** Runs a task whose signal also aborts when the client closes. Its error is then `closed`. */
  async untilClosed<T>(
    given: AbortSignal | undefined,
    task: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const closed = this.#closed.signal;
    if (closed.aborted) throw closedError();
    const control = new AbortController();
    const abort = () => control.abort(given?.reason);
    const stops = [onAbort(closed, abort), given && onAbort(given, abort)];
    if (given?.aborted === true) abort();
    try {
      return await task(control.signal);
    } catch (error) {
      throw hasCode(error, 'aborted') && this.isClosed ? closedError() : error;
    } finally {
      for (const stop of stops) stop?.();
    }
  }

  /** Calls the listener if the node in this process stops before the client closes. */
  onNodeStopped(listener: () => void): void {
    const { stopped } = this.nodes.best('first');
    if (stopped !== null) onAbort(this.#closed.signal, onAbort(stopped, listener));
  }

  get isClosed(): boolean {
    return this.#closed.signal.aborted;
  }

  /** Releases and revocations can still be sent afterwards. */
  close(): void {
    this.#closed.abort();
  }
}

/** Starts tasks in order, a few at a time. Thousands of new connections at once would delay all answers and renewals. */
class Pacer {
  readonly #queue = new Set<() => void>();
  #starting = 0;

  /** If the signal aborts, the task starts at once, so that it can report that. */
  async run<T>(task: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.#starting < maxStarting || signal?.aborted === true) this.#starting++;
    else await this.#turn(signal);
    let isCounted = true;
    const passOn = () => {
      if (!isCounted) return;
      isCounted = false;
      const [next] = this.#queue;
      if (--this.#starting < maxStarting) next?.();
    };
    const timer = setTimeout(passOn, startingMs);
    try {
      return await task();
    } finally {
      clearTimeout(timer);
      passOn();
    }
  }

  #turn(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const start = () => {
        this.#queue.delete(start);
        stopListening?.();
        this.#starting++;
        resolve();
      };
      const stopListening = signal && onAbort(signal, start);
      this.#queue.add(start);
    });
  }
}
