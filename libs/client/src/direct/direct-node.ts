import type { BatchFailure, Consistency, FoundValue } from '@quorate/contract';
import { asQuorateError, QuorateError } from '../error.js';
import type { Connection, HttpRequest, Schema } from '../http/endpoint.js';
import { KnownNode } from '../routing/known-node.js';
import type { OwnCluster } from '../routing/own-cluster.js';
import { onAbort } from '../time/on-abort.js';

/** The node in this process. It takes the requests of REST as objects. Their signal aborts when no call waits. */
export interface OwnNode {
  /** Takes the place of the URL in errors. */
  readonly name: string;
  /** Aborts when the node serves no more calls. */
  readonly stopped: AbortSignal;
  knowsLeader(): boolean;
  /** Resolves with what the JSON of the answer would contain. */
  answer(request: HttpRequest, signal: AbortSignal): Promise<unknown>;
  /** A get without a batch; null if there is no such key. */
  get(key: string, consistency: Consistency): Promise<FoundValue | null>;
  /** For the routes whose answer is a stream. */
  stream(request: HttpRequest, signal: AbortSignal): Promise<Response>;
  /** The answer of REST for an error of `answer` or `stream`; null if the error is unexpected. */
  failureOf(error: unknown): BatchFailure | null;
  /** Runs the task in a later turn of the event loop, also while the timers are fake. */
  readonly soon: (task: () => void) => void;
}

/** Passes requests to the node in this process instead of `fetch`. */
export class DirectNode extends KnownNode {
  override readonly soon: OwnNode['soon'];
  override readonly stopped: AbortSignal;

  constructor(
    private readonly own: OwnNode,
    connection: Connection,
    cluster: OwnCluster,
  ) {
    super(own.name, connection, cluster, true);
    this.soon = own.soon;
    this.stopped = own.stopped;
  }

  override send(request: HttpRequest, signal: AbortSignal): Promise<Response> {
    return this.#ask(() => this.own.stream(request, signal), signal);
  }

  /** The schema also copies the answer, so the caller gets no object of the store. */
  override async json<T>(request: HttpRequest, schema: Schema<T>, signal: AbortSignal): Promise<T> {
    const answer = await this.#ask(() => this.own.answer(request, signal), signal);
    return this.checked(answer, schema, 200);
  }

  async #ask<T>(ask: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const { own, url } = this;
    // A loop of calls that the node answers at once would otherwise hold up its heartbeats and expiry.
    await new Promise<void>((resolve) => own.soon(resolve));
    if (own.stopped.aborted) throw nodeClosed(url);
    if (signal.aborted) throw givenUp(url, 'not-applied');
    return new Promise((resolve, reject) => {
      const stopListening = onAbort(signal, () => reject(givenUp(url, 'unknown')));
      void ask()
        .then(resolve, (error: unknown) => {
          const failure = own.failureOf(error);
          reject(failure === null ? asQuorateError(error, url) : this.refusal(failure));
        })
        .then(stopListening);
    });
  }
}

function nodeClosed(url: string): QuorateError {
  const message = 'The node in this process is closed. Make all calls before you close it.';
  return new QuorateError('closed', message, { url });
}

function givenUp(url: string, outcome: QuorateError['outcome']): QuorateError {
  return new QuorateError('timeout', `No response from ${url}.`, { outcome, retryable: true, url });
}
