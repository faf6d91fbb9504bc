import { type Cursor, cursorText } from '@quorate/contract';
import { asQuorateError, isPassing, type QuorateError } from '../error.js';
import { callAlone, type Router } from '../routing/router.js';
import { readEvents, type Received } from './read-events.js';
import { unionOf } from './selections.js';
import type { Subscription } from './subscription.js';

const maxPauseMs = 1000;

export interface StreamOwner {
  readonly router: Router;
  /** The time limit of each attempt to open a stream. */
  readonly timeoutMs: number;
  /** A stream has started or closed. */
  changed(): void;
  /** Gives a subscription that has left its stream a new one. */
  attach(subscription: Subscription): void;
}

/**
 * One connection for several subscriptions. It connects again until the last one has left. The subscriptions have the
 * same cursor, or cursors that nodes of one cluster have sent.
 */
export class SharedStream {
  readonly subscriptions: Set<Subscription>;
  readonly #closed = new AbortController();
  /** Attempts since the last event. */
  #failures = 0;
  /** Whether the latest request was for several subscriptions. */
  #wasShared = false;

  /** @param clusterId of the latest event; null until the stream has started */
  constructor(
    private readonly owner: StreamOwner,
    subscriptions: readonly Subscription[],
    public clusterId: string | null = null,
  ) {
    this.subscriptions = new Set(subscriptions);
    void this.#run();
  }

  remove(subscription: Subscription): void {
    if (this.subscriptions.delete(subscription) && this.subscriptions.size === 0) this.close();
  }

  close(): void {
    this.subscriptions.clear();
    this.#closed.abort();
    this.owner.changed();
  }

  async #run(): Promise<void> {
    const { signal } = this.#closed;
    while (!signal.aborted) {
      await this.#follow(signal).catch((error: unknown) => this.#lost(asQuorateError(error, null)));
      if (this.subscriptions.size > 0) await pause(this.#failures++);
    }
  }

  async #follow(signal: AbortSignal): Promise<never> {
    const { router, timeoutMs } = this.owner;
    const all = [...this.subscriptions];
    this.#wasShared = all.length > 1;
    const after = all.map(({ cursor }) => cursor).reduce(lower);
    const query = { ...unionOf(all), after: after === null ? undefined : cursorText(after) };
    const way = { target: 'spread', effect: 'read' } as const;
    const [node, events] = await callAlone(
      router,
      way,
      { timeoutMs, signal },
      async (to, attempt) => {
        const { status, headers, body } = await to.ifUpgraded(
          to.send({ path: '/watch', query }, attempt),
        );
        // The router closes the response of an attempt that has failed.
        signal.throwIfAborted();
        const isStream = headers.get('content-type')?.startsWith('text/event-stream') === true;
        if (body === null || !isStream) throw to.notANode(status);
        return [to, body] as const;
      },
    );
    for (const subscription of all) subscription.wasConnected = true;
    return readEvents(node, events, signal, (received) => this.#pass(received));
  }

  #pass(received: Received): void {
    this.#failures = 0;
    for (const subscription of this.subscriptions) {
      // A slow loop must not hold up the others. It resumes when it has taken its events.
      if (subscription.isFull) {
        subscription.isDetached = true;
        this.remove(subscription);
      } else subscription.receive(received);
    }
    if (this.clusterId === received.cursor.clusterId) return;
    this.clusterId = received.cursor.clusterId;
    this.owner.changed();
  }

  #lost(error: QuorateError): void {
    for (const subscription of this.subscriptions) {
      // Without any answer so far, the URLs may be wrong. Waiting would only hide that.
      if (isPassing(error) && subscription.wasConnected) {
        subscription.disconnected(error);
        continue;
      }
      this.remove(subscription);
      // A node refuses the whole stream for one name, which must not end the other watches.
      if (error.code === 'outside-limits' && this.#wasShared) {
        subscription.startsAlone = subscription.isDetached = true;
        this.owner.attach(subscription);
      } else subscription.fail(error);
    }
  }
}

function lower(one: Cursor | null, other: Cursor | null): Cursor | null {
  return one && other && (one.index < other.index ? one : other);
}

/** The random part keeps many clients from returning at the same moment. */
function pause(failures: number): Promise<void> {
  const ms = Math.min(32 * 2 ** failures, maxPauseMs) * (0.5 + Math.random() / 2);
  return new Promise((resolve) => setTimeout(resolve, ms));
}
