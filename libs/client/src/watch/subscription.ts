import {
  type Cursor,
  cursorText,
  parseCursor,
  type Selection,
  selects,
  type WatchedChange,
} from '@quorate/contract';
import { must, type QuorateError } from '../error.js';
import { Entry } from '../keys/entry.js';
import type { WatchOptions } from '../options.js';
import type { Change, WatchEvent } from './events.js';
import type { Received } from './read-events.js';

/** The greatest length of the JSON of the events that wait for the user's loop. */
const maxQueuedLength = 8 * 1024 * 1024;

/** One watch of the user: takes its own part of a stream's events, and keeps it until the loop asks for it. */
export class Subscription {
  /** Everything up to here was queued. */
  cursor: Cursor | null = null;
  wasConnected = false;
  /** Whether it needs a stream: at first, and after its queue was full. */
  isDetached = true;
  /** Whether it must start on a stream of its own, which shows whether the token allows it. */
  startsAlone = false;
  isEnded = false;
  /** After a disconnection, the loop's copy is current again once the events that end the gap were queued, taken and handled. */
  #copy: 'current' | 'stale' | 'queued' | 'taken' = 'current';
  #failure: Error | null = null;
  #queue: WatchEvent[] = [];
  #queuedLength = 0;
  #wake: (() => void) | null = null;

  constructor(
    readonly selection: Selection,
    private readonly options: WatchOptions,
  ) {
    const { after } = options;
    if (after === undefined) return;
    this.cursor = parseCursor(String(after));
    must(this.cursor !== null, `'${after}' is neither the cursor of an event nor a log index.`);
  }

  get takesResets(): boolean {
    return this.options.reset !== false;
  }

  get isFull(): boolean {
    return this.#queuedLength > maxQueuedLength;
  }

  receive(received: Received): void {
    const { event, cursor, length } = received;
    // A shared stream resumes at the lowest cursor of its subscriptions.
    const seen = this.cursor?.index ?? -1;
    if (event.type === 'change' && cursor.index <= seen) return;
    this.cursor = cursor;
    // A node sends progress only after the changes that a stream has missed.
    if (this.#copy === 'stale' && event.type !== 'change') {
      this.#copy = 'queued';
      this.#wake?.();
    }
    const own = this.#ownPart(received);
    if (own === null) return;
    this.#queue.push(own);
    this.#queuedLength += length;
    this.#wake?.();
  }

  disconnected(error: QuorateError): void {
    this.#copy = 'stale';
    try {
      this.options.onDisconnect?.(error);
    } catch (thrown) {
      this.fail(thrown as Error);
    }
  }

  /** The loop gets the queued events, and then the error. */
  fail(error: Error): void {
    this.#failure = error;
    this.#wake?.();
  }

  end(): void {
    this.isEnded = true;
    this.#wake?.();
  }

  /** Waits for events, and returns all that are queued; null at the end. */
  async take(): Promise<WatchEvent[] | null> {
    if (this.#copy === 'taken') this.#reconnected();
    while (this.#queue.length === 0 && !this.isEnded) {
      if (this.#failure !== null) throw this.#failure;
      if (this.#copy === 'queued') this.#reconnected();
      else await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    if (this.#copy === 'queued') this.#copy = 'taken';
    this.#queuedLength = 0;
    return this.isEnded ? null : this.#queue.splice(0);
  }

  #reconnected(): void {
    this.#copy = 'current';
    if (!this.isEnded && this.#failure === null) this.options.onReconnect?.();
  }

  #ownPart({ event, cursor: place }: Received): WatchEvent | null {
    const isOwn = (subject: Parameters<typeof selects>[1]) => selects(this.selection, subject);
    const { type, index } = event;
    const cursor = cursorText(place);
    if (type === 'reset') {
      const items = event.items.filter(isOwn).map((item) => new Entry(item.key, item));
      return { type, index, cursor, reason: event.reason, items, locks: event.locks.filter(isOwn) };
    }
    const changes = type === 'change' ? event.changes.filter(isOwn).map(changeOf) : [];
    if (changes.length > 0) return { type: 'change', index, cursor, changes };
    return this.options.progress === true ? { type: 'progress', index, cursor } : null;
  }
}

function changeOf(change: WatchedChange): Change {
  if (change.type !== 'set') return change;
  return { type: 'set', key: change.key, entry: new Entry(change.key, change) };
}
