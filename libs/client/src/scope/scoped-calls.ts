import type { Removed, Written } from '@quorate/contract';
import { checkOptions } from '../arguments/check-options.js';
import { abortedError, closedError, must, QuorateError } from '../error.js';
import type { HttpRequest, Schema } from '../http/endpoint.js';
import type { Query } from '../http/urls.js';
import { Entry } from '../keys/entry.js';
import { runFenced } from '../keys/fenced-transaction.js';
import {
  conditionOf,
  fenceOf,
  KeyCall,
  type KeyOperation,
  type KeyResults,
  lifetimeOf,
  readQuery,
  targetOf,
} from '../keys/key-call.js';
import { traced } from '../keys/tracing.js';
import {
  encodeTransaction,
  type Operation,
  type OperationResult,
  resultOf,
  type Transaction,
  type TransactionResult,
} from '../keys/transaction.js';
import { checkValue, encodeValue } from '../keys/values.js';
import type { CallOptions, FencedOptions, ReadOptions, SetOptions } from '../options.js';
import type { CallOrder } from '../ordering/call-order.js';
import type { Place } from '../ordering/place.js';
import { hasOrder } from '../ordering/without-order.js';
import { laneOf } from '../pacing/pacer.js';
import type { CallTerms, Effect } from '../routing/call.js';
import type { KnownNode } from '../routing/known-node.js';
import { callAlone, type Router } from '../routing/router.js';
import { withDeadline } from '../time/deadline.js';
import { maxTimeoutMs } from '../time/pause.js';
import type { Scope } from './scope.js';

/** The short forms, which change something although they are sent with GET. */
const changingPaths = /^\/(set|remove|join)\b/;

type ReadCall = 'get' | 'getJson' | 'getBytes' | 'getEntry';

/**
 * Starts the calls of one client, with its prefix and its default timeout, until it closes. A call
 * on keys goes to the call order, and any other request goes to the router.
 */
export class ScopedCalls {
  constructor(
    private readonly router: Router,
    private readonly order: CallOrder,
    private readonly scope: Scope,
    private readonly timeoutMs: number,
  ) {}

  terms({ timeoutMs = this.timeoutMs, signal }: CallOptions): CallTerms {
    if (this.scope.isClosed) throw closedError();
    must(timeoutMs > 0, 'timeoutMs must be a number of milliseconds above 0.');
    return { timeoutMs: Math.min(timeoutMs, maxTimeoutMs), signal };
  }

  /** A read that needs no request still fails on a closed client, and with invalid options. */
  checkUsable(options: ReadOptions): void {
    this.terms(options);
    readQuery(options);
    if (options.signal?.aborted === true) throw abortedError(options.signal);
  }

  async read(call: ReadCall, key: string, options: ReadOptions = {}): Promise<Entry | null> {
    checkOptions(call, options);
    if (this.cannotExist(key)) {
      this.checkUsable(options);
      return null;
    }
    const found = await this.perform({ type: 'get', key }, options, readQuery(options));
    return found && new Entry(key, found);
  }

  set(key: string, value: string | Uint8Array, options: SetOptions): Promise<Written> {
    checkValue(value);
    return this.perform(
      {
        type: 'set',
        key,
        ...encodeValue(value),
        ...conditionOf(options),
        ...fenceOf(options),
        ...lifetimeOf(options),
        ...(options.keepTtl === true && { keepTtl: true }),
      },
      options,
    );
  }

  async txn(
    transaction: Transaction,
    options: FencedOptions,
    tracedAs?: Operation,
  ): Promise<TransactionResult> {
    const request = encodeTransaction(transaction);
    const { fence } = fenceOf(options);
    const perform = (calls: ScopedCalls, step: typeof request, terms: CallOptions) =>
      calls.perform({ type: 'txn', ...step }, terms, undefined, tracedAs);
    if (!fence) return resultOf(request, await perform(this, request, options));
    const answer = await withDeadline(this.terms(options).timeoutMs, (deadline) => {
      const calls = this.#forTasks();
      const task = runFenced(request, fence, (step) =>
        perform(calls, step, deadline.terms(options.signal)),
      );
      this.scope.addTask(task);
      return task;
    });
    return resultOf(request, answer);
  }

  async runAlone(operation: Operation, options: FencedOptions): Promise<OperationResult> {
    const { results } = await this.txn({ then: [operation] }, options, operation);
    return (results as readonly [OperationResult])[0];
  }

  json<T>(request: HttpRequest, schema: Schema<T>, options: CallOptions): Promise<T> {
    return this.request(request, this.terms(options), (node, signal) =>
      node.json(request, schema, signal),
    );
  }

  request<T>(
    request: HttpRequest,
    terms: CallTerms,
    send: (node: KnownNode, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const way = {
      // Each node has its own history, so the order of the given URLs chooses the node.
      target: request.path === '/history' ? 'first' : targetOf(request.query),
      effect: effectOf(request),
      lane: laneOf(request),
    };
    return callAlone(this.router, way, terms, send);
  }

  /** Reads the keys with a prefix. A read that may be stale waits for no write. */
  afterWrites<T>(prefix: string, request: HttpRequest, schema: Schema<T>, options: CallOptions) {
    const place =
      hasOrder(options) && targetOf(request.query) === 'leader'
        ? this.order.placeOnPrefix(this.scope.prefix + prefix, false, this.terms(options))
        : null;
    if (place === null || place.isResolved) return this.json(request, schema, options);
    return this.requestAt(place, request, schema, options);
  }

  /** Sends a request when its place is reached, also if `close` has begun meanwhile. */
  async requestAt<T>(
    place: Place,
    request: HttpRequest,
    schema: Schema<T>,
    { signal }: CallOptions,
  ) {
    this.scope.addTask(place.left);
    try {
      await place.result;
      const timeoutMs = Math.max(Math.ceil(place.leftMs), 1);
      return await this.#forTasks().json(request, schema, { signal, timeoutMs });
    } finally {
      place.leave();
    }
  }

  perform<Sent extends KeyOperation>(
    operation: Sent,
    options: CallOptions,
    query?: Query,
    tracedAs: Operation | KeyOperation = operation,
  ): Promise<KeyResults[Sent['type']]> {
    const sent = this.scope.withFullKeys(operation);
    const call = new KeyCall(sent, query, this.terms(options), hasOrder(options));
    this.order.send(call);
    const result = traced(call.result, tracedAs, this.scope.prefix);
    // Each sender checks a result with the schema for the type of its operation.
    return this.scope.awaits(result) as Promise<KeyResults[Sent['type']]>;
  }

  cannotExist(key: string): boolean {
    return (key === '' && this.scope.prefix === '') || this.scope.isImpossible(key);
  }

  /** An empty transaction checks the fence, and gives the result its index. */
  async removeNothing(ifMatch: unknown, options: FencedOptions): Promise<Removed> {
    const { index, term } = await this.txn({}, options);
    if (ifMatch === undefined) return { index, term, existed: false };
    const message = 'The key cannot exist, so ifIndex does not hold. Nothing was changed.';
    throw new QuorateError('condition-failed', message, { status: 412, index: null });
  }

  #forTasks(): ScopedCalls {
    return new ScopedCalls(this.router, this.order, this.scope.forTasks(), this.timeoutMs);
  }
}

export function effectOf({ method = 'GET', path }: HttpRequest): Effect {
  return method === 'GET' && !changingPaths.test(path) ? 'read' : 'write';
}
