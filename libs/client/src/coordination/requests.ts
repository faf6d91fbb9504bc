import { closedError, hasCode } from '../error.js';
import { isTemporary } from '../failures/failure-kind.js';
import type { HttpRequest, Schema } from '../http/endpoint.js';
import { laneOf, type Way } from '../pacing/pacer.js';
import type { CallTerms, Effect } from '../routing/call.js';
import type { KnownNode } from '../routing/known-node.js';
import type { Nodes } from '../routing/nodes.js';
import { callAlone, type Router } from '../routing/router.js';
import { anySignal, onAbort } from '../time/on-abort.js';
import { now, type Instant } from './instant.js';

/** Sends the requests of leases and locks. They need no session, because a second copy changes nothing. */
export class Requests {
  readonly #closed = new AbortController();

  constructor(
    private readonly nodes: Nodes,
    readonly router: Router,
    private readonly timeoutMs: number,
  ) {}

  /** `sentAt` is the time at which the answered attempt began. */
  call<T>(
    way: Omit<Way, 'target'> & { readonly effect: Effect },
    terms: Partial<CallTerms>,
    attempt: (node: KnownNode, signal: AbortSignal) => Promise<T>,
  ): Promise<{ answer: T; sentAt: Instant }> {
    const allTerms = { timeoutMs: this.timeoutMs, signal: undefined, ...terms };
    const toLeader = { target: 'leader', isCarried: true, ...way } as const;
    return callAlone(this.router, toLeader, allTerms, async (node, signal) => {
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
    return this.call({ effect, lane: laneOf(request) }, terms, (node, signal) =>
      node.json(request, schema, signal),
    );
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
    const { signal, release } = anySignal([given, closed]);
    try {
      return await task(signal);
    } catch (error) {
      throw hasCode(error, 'aborted') && this.isClosed ? closedError() : error;
    } finally {
      release();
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
