import { maxBatchOperations } from '@quorate/contract';
import { QuorateError } from '../error.js';
import { type Query, queryText } from '../http/urls.js';
import { type KeyCall, type KeySender, sizeOf, targetOf } from '../keys/key-call.js';
import type { Router } from '../routing/router.js';
import { hasNodeFunctions } from '../runtime.js';
import { Batch } from './batch.js';
import type { SessionPool } from './session-pool.js';

/** Batches in flight for each queue. Later calls wait, and so form larger batches. */
const maxBatches = 4;
/** Characters of keys and values in a batch of several calls. Many proxies refuse bodies above 1 MB. */
const maxCharacters = 256 * 1024;
const maxUnfinishedCalls = 250_000;

/** Runs after the other input of this turn of the event loop. A browser has only timers for that, which are slow. */
function afterInput(run: () => void): void {
  if (hasNodeFunctions()) setImmediate(run);
  else queueMicrotask(run);
}

/** Calls with the same query. Queues are independent, so a local read never waits for a write without a quorum. */
interface Queue {
  readonly name: string;
  readonly query: Query;
  readonly calls: KeyCall[];
  batches: number;
}

/** Sends the calls that are made at the same time as one request. */
export class Batcher implements KeySender {
  readonly #queues = new Map<string, Queue>();
  readonly #deliveries = new Set<Promise<void>>();
  #unfinished = 0;

  constructor(
    private readonly router: Router,
    private readonly sessions: SessionPool,
    private readonly soon = afterInput,
  ) {}

  send(call: KeyCall): void {
    if (this.#unfinished >= maxUnfinishedCalls) {
      const message = `The client already has ${maxUnfinishedCalls} open calls. Wait for some of them.`;
      call.reject(new QuorateError('overloaded', message, { retryable: true }));
      return;
    }
    this.#unfinished++;
    call.queuedFor = this.router;
    const queue = this.#queueFor(call);
    if (queue.calls.push(call) === 1) this.soon(() => this.#flush(queue));
  }

  async close(): Promise<void> {
    for (const queue of this.#queues.values()) this.#flush(queue);
    while (this.#deliveries.size > 0) await Promise.all(this.#deliveries);
    await this.sessions.close();
  }

  #queueFor({ query }: KeyCall): Queue {
    const name = query === undefined ? '' : queryText(query);
    let queue = this.#queues.get(name);
    if (queue === undefined) {
      queue = { name, query: query ?? {}, calls: [], batches: 0 };
      this.#queues.set(name, queue);
    }
    return queue;
  }

  #flush(queue: Queue): void {
    while (queue.calls.length > 0 && queue.batches < maxBatches) {
      const delivery = this.#deliver(queue, takeBatch(queue.calls)).then(() => {
        this.#deliveries.delete(delivery);
        this.#flush(queue);
      });
      this.#deliveries.add(delivery);
    }
  }

  async #deliver(queue: Queue, calls: readonly KeyCall[]): Promise<void> {
    const batch = new Batch(this.sessions, queue.query);
    queue.batches++;
    await this.router.deliver(calls, targetOf(queue.query), batch.attempt.bind(batch));
    batch.releaseSessions();
    this.#unfinished -= calls.length;
    if (--queue.batches === 0 && queue.calls.length === 0) this.#queues.delete(queue.name);
  }
}

function takeBatch(calls: KeyCall[]): KeyCall[] {
  let parts = 0;
  let characters = 0;
  const end = calls.findIndex(({ operation }, position) => {
    const size = sizeOf(operation);
    parts += size.parts;
    characters += size.characters;
    return position > 0 && (parts > maxBatchOperations || characters > maxCharacters);
  });
  return calls.splice(0, end === -1 ? calls.length : end);
}
