/** Virtual time. It stops while an event runs, and then jumps to the next event. */
export class Timeline {
  private readonly queue = new EventQueue();
  private time = 0;
  private planned = 0;
  private hasPromises = false;

  /**
   * @param settled resolves when all promises have settled that do not wait for an event. Default: the end of the
   * current microtasks of Node.js, or of a `nextTick` that one of them has started.
   */
  constructor(private readonly settled = endOfTick) {}

  /** Milliseconds since the start of the run. */
  get now(): number {
    return this.time;
  }

  /** The time of the next event; null if there is none. */
  get nextAt(): number | null {
    return this.queue.peek()?.at ?? null;
  }

  /** Calls `fire` once, later, unless the returned function is called first. */
  after(delayMs: number, fire: () => void): () => void {
    return this.at(this.time + delayMs, fire);
  }

  /** Like `after`, but with an absolute time. If that has passed, the event runs as soon as possible. */
  at(moment: number, fire: () => void): () => void {
    const at = Math.max(this.time, moment);
    const event: PlannedEvent = { at, order: this.planned++, fire, cancelled: false };
    this.queue.add(event);
    return () => {
      event.cancelled = true;
    };
  }

  /**
   * Call this whenever a promise is settled: the timeline then waits for everything that follows from it,
   * before virtual time continues.
   */
  expectPromises(): void {
    this.hasPromises = true;
  }

  /** Runs events until `end`, or until `isOver` returns true after an event. */
  async runUntil(end: number, isOver: () => boolean): Promise<void> {
    for (;;) {
      if (this.hasPromises) await this.drain();
      if (isOver()) return;
      const next = this.queue.peek();
      if (next === undefined || next.at > end) {
        this.time = Math.max(this.time, end);
        return;
      }
      this.queue.dropFirst();
      if (next.cancelled) continue;
      this.time = next.at;
      next.fire();
    }
  }

  /** Waits until all promises have settled. No promise depends on real time. */
  private async drain(): Promise<void> {
    await this.settled();
    this.hasPromises = false;
  }
}

async function endOfTick(): Promise<void> {
  await Promise.resolve();
  await new Promise<void>((resolve) => process.nextTick(resolve));
}

/** An event in the future. */
interface PlannedEvent {
  /** Virtual milliseconds. */
  readonly at: number;
  /** Events at the same time run in the order in which they were planned. */
  readonly order: number;
  readonly fire: () => void;
  cancelled: boolean;
}

/** A binary heap of events, ordered by time. */
class EventQueue {
  private readonly heap: PlannedEvent[] = [];

  add(event: PlannedEvent): void {
    this.heap.push(event);
    this.rise(this.heap.length - 1);
  }

  peek(): PlannedEvent | undefined {
    return this.heap[0];
  }

  dropFirst(): void {
    const last = this.heap.pop();
    if (last === undefined || this.heap.length === 0) return;
    this.heap[0] = last;
    this.sink(0);
  }

  private rise(from: number): void {
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!this.isBefore(at, parent)) return;
      this.swap(at, parent);
      at = parent;
    }
  }

  private sink(from: number): void {
    let at = from;
    for (;;) {
      const left = 2 * at + 1;
      const right = left + 1;
      let first = at;
      if (this.isBefore(left, first)) first = left;
      if (this.isBefore(right, first)) first = right;
      if (first === at) return;
      this.swap(at, first);
      at = first;
    }
  }

  private isBefore(a: number, b: number): boolean {
    const one = this.heap[a];
    const other = this.heap[b];
    if (one === undefined || other === undefined) return false;
    return one.at === other.at ? one.order < other.order : one.at < other.at;
  }

  private swap(a: number, b: number): void {
    const one = this.heap[a];
    const other = this.heap[b];
    if (one === undefined || other === undefined) return;
    this.heap[a] = other;
    this.heap[b] = one;
  }
}
