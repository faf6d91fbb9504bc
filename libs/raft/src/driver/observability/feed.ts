/** Changes within this time are reported as one. */
const conflationMs = 20;

type Next<T> = (result: IteratorResult<T, undefined>) => void;

interface FeedSource<T> {
  /** Returns the next value for this reader, or undefined if there is none yet. */
  pull(): T | undefined;
  /** Called when the reader has ended. */
  released(): void;
  readonly signal?: AbortSignal | undefined;
}

/**
 * An async iterator that stores no values. It takes each value from its source when the reader asks for it, so
 * a slow or abandoned reader uses no memory.
 */
class Feed<T> implements AsyncIterableIterator<T, undefined> {
  private readonly readers: Next<T>[] = [];
  private ended = false;
  private finishing = false;

  constructor(private readonly source: FeedSource<T>) {
    const { signal } = source;
    // `released` is not called: the owner does not register a feed whose signal is already aborted.
    if (signal?.aborted === true) this.ended = true;
    else signal?.addEventListener('abort', this.end, { once: true });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<T, undefined>> {
    return new Promise((resolve) => {
      this.readers.push(resolve);
      this.wake();
    });
  }

  return(): Promise<IteratorResult<T, undefined>> {
    this.end();
    return Promise.resolve({ done: true, value: undefined });
  }

  /** Call this when the source may have a new value. */
  wake(): void {
    while (this.readers.length > 0) {
      const value = this.ended ? undefined : this.source.pull();
      if (value === undefined && !this.ended) {
        if (this.finishing) this.end();
        return;
      }
      const reader = this.readers.shift();
      reader?.(value === undefined ? { done: true, value: undefined } : { done: false, value });
    }
  }

  /** Ends the iteration when the source has no more values. */
  finish(): void {
    this.finishing = true;
    this.wake();
  }

  private readonly end = (): void => {
    if (this.ended) return;
    this.ended = true;
    this.source.signal?.removeEventListener('abort', this.end);
    this.source.released();
    this.wake();
  };
}

/** All readers of one source. */
export class Feeds<T> {
  private readonly feeds = new Set<Feed<T>>();
  private closed = false;

  get isEmpty(): boolean {
    return this.feeds.size === 0;
  }

  open(pull: () => T | undefined, signal?: AbortSignal): AsyncIterableIterator<T> {
    const feed = new Feed({ pull, released: () => this.feeds.delete(feed), signal });
    if (signal?.aborted !== true) this.feeds.add(feed);
    if (this.closed) feed.finish();
    return feed;
  }

  wake(): void {
    for (const feed of this.feeds) feed.wake();
  }

  close(): void {
    this.closed = true;
    for (const feed of this.feeds) feed.finish();
  }
}

/** Lets readers follow a value that changes. A slow reader skips values and gets the latest value. */
export class LatestWatch<T> {
  private readonly feeds = new Feeds<T>();
  private version = 0;
  private cancelTimer: (() => void) | null = null;

  constructor(
    private readonly current: () => T,
    private readonly setTimer: (delayMs: number, fire: () => void) => () => void,
  ) {}

  /** Call this after each change. Does nothing while there are no readers. */
  changed(): void {
    if (this.feeds.isEmpty || this.cancelTimer !== null) return;
    this.cancelTimer = this.setTimer(conflationMs, () => {
      this.cancelTimer = null;
      this.version++;
      this.feeds.wake();
    });
  }

  read(signal?: AbortSignal): AsyncIterableIterator<T> {
    let seen = -1;
    const pull = (): T | undefined => {
      if (seen === this.version) return undefined;
      seen = this.version;
      return this.current();
    };
    return this.feeds.open(pull, signal);
  }

  /** Readers get the last value if they have not read it, and end. */
  close(): void {
    this.cancelTimer?.();
    this.feeds.close();
  }
}
