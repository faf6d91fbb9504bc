import { cursorText } from '@quorate/contract';
import { closedError } from '../error.js';
import type { WatchOptions } from '../options.js';
import { onAbort } from '../routing/on-abort.js';
import type { Router } from '../routing/router.js';
import type { Watched, WatchEvent } from './events.js';
import { fitsOneStream, selectionOf, unionOf } from './selections.js';
import { SharedStream, type StreamOwner } from './shared-stream.js';
import { Subscription } from './subscription.js';

/**
 * The watches of a client. New watches get their first event on a stream of their own, because a stream cannot change
 * what it selects. If there are too many streams then, two of them are replaced by one.
 */
export class Watches implements StreamOwner {
  /** A browser has only six connections to a node, for all its tabs and requests. */
  readonly #wantedStreams = 'document' in globalThis || 'WorkerGlobalScope' in globalThis ? 1 : 64;
  readonly #all = new Set<Subscription>();
  readonly #waiting = new Set<Subscription>();
  #streams: SharedStream[] = [];
  #isScheduled = false;
  #isClosed = false;

  constructor(
    readonly router: Router,
    readonly timeoutMs: number,
  ) {}

  /** Yields all events that have arrived since the last time. */
  async *follow(watched: Watched, options: WatchOptions): AsyncGenerator<WatchEvent[], void> {
    if (this.#isClosed) throw closedError();
    const subscription = new Subscription(selectionOf(watched), options);
    const { signal } = options;
    if (signal?.aborted === true) return;
    const stopListening = signal && onAbort(signal, () => this.#end(subscription));
    this.#all.add(subscription);
    try {
      for (;;) {
        this.attach(subscription);
        const events = await subscription.take();
        if (events === null) return;
        yield events;
      }
    } finally {
      stopListening?.();
      this.#end(subscription);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const subscription of this.#all) this.#end(subscription);
  }

  changed(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    // Watches that start together share their first stream.
    setTimeout(() => {
      this.#isScheduled = false;
      this.#streams = this.#streams.filter(({ subscriptions }) => subscriptions.size > 0);
      if (this.#streams.length > this.#wantedStreams && this.#mergeTwo()) return;
      this.#startWaiting();
    });
  }

  attach(subscription: Subscription): void {
    if (!subscription.isDetached || subscription.isEnded) return;
    subscription.isDetached = false;
    this.#waiting.add(subscription);
    this.changed();
  }

  #end(subscription: Subscription): void {
    subscription.end();
    this.#all.delete(subscription);
    this.#waiting.delete(subscription);
    for (const stream of this.#streams) stream.remove(subscription);
  }

  #startWaiting(): void {
    let starting = this.#streams.filter(({ clusterId }) => clusterId === null).length;
    for (const first of this.#waiting) {
      if (starting++ >= this.#wantedStreams) return;
      this.#streams.push(new SharedStream(this, this.#takeGroup(first)));
    }
  }

  /** The waiting subscriptions that can start on one stream with the first. */
  #takeGroup(first: Subscription): Subscription[] {
    const startOf = ({ cursor }: Subscription) => cursor && cursorText(cursor);
    const group: Subscription[] = [];
    let { selection } = first;
    for (const next of this.#waiting) {
      if (startOf(next) !== startOf(first)) continue;
      if (next !== first && (first.startsAlone || next.startsAlone)) continue;
      selection = unionOf([{ selection }, next]);
      if (!fitsOneStream(selection)) break;
      group.push(next);
      this.#waiting.delete(next);
    }
    return group;
  }

  /** Replaces the two smallest streams that have started by one. Returns whether that was possible. */
  #mergeTwo(): boolean {
    const [one, other] = this.#streams
      .filter(({ clusterId }) => clusterId !== null)
      .sort((a, b) => a.subscriptions.size - b.subscriptions.size);
    if (one === undefined || one.clusterId !== other?.clusterId) return false;
    const both = [...one.subscriptions, ...other.subscriptions];
    if (!fitsOneStream(unionOf(both))) return false;
    one.close();
    other.close();
    this.#streams.push(new SharedStream(this, both, one.clusterId));
    return true;
  }
}
