import { type Deadline, DeadlineHeap } from './deadline-heap.js';

/** More than a thousand years. The sum with the cluster time still fits into a snapshot. */
const maxAfterMs = 2 ** 45;
/** One entry ends only this many deadlines, so that heartbeats and other commands are not delayed. */
const maxPerEntry = 1000;

/**
 * The named deadlines of a state machine: see `RaftExtensions.deadlines`. They are replicated state, so change them only
 * while an entry is applied. The node saves them in snapshots, and restores them.
 */
export class Deadlines {
  private now = 0;
  private readonly byName = new Map<string, Deadline>();
  /** Those that were set since the last time entry. */
  private readonly unstarted = new Map<string, Deadline>();
  /** The others. Replaced and deleted ones stay until they come first, or are the majority. */
  private heap = new DeadlineHeap();
  private characters = 0;

  get size(): number {
    return this.byName.size;
  }

  /** The lengths of all names together, for an estimate of their memory. */
  get nameLength(): number {
    return this.characters;
  }

  /**
   * Sets or replaces a deadline. It does not pass until `afterMs` after the present command was proposed.
   * @throws RangeError if `afterMs` is not a number from 0 on
   */
  set(name: string, afterMs: number): void {
    if (!(afterMs >= 0)) throw new RangeError(`afterMs must be 0 or more, not ${afterMs}.`);
    this.put({ name, afterMs: Math.min(Math.ceil(afterMs), maxAfterMs), at: Infinity });
  }

  /** Returns whether there was such a deadline. */
  delete(name: string): boolean {
    this.unstarted.delete(name);
    const existed = this.byName.delete(name);
    if (existed) this.characters -= name.length;
    return existed;
  }

  /** Whether the deadline is set, and was not yet passed to `expired`. */
  has(name: string): boolean {
    return this.byName.has(name);
  }

  /** The time that was left at the last time entry, which is about half a second old at most. 0 once it has passed. */
  leftMs(name: string): number | undefined {
    const deadline = this.byName.get(name);
    return deadline && Math.min(deadline.afterMs, Math.max(0, deadline.at - this.now));
  }

  /** Deletes all deadlines. */
  clear(): void {
    this.byName.clear();
    this.characters = 0;
    this.unstarted.clear();
    this.heap = new DeadlineHeap();
  }

  /**
   * The cluster time until a time entry has something to do. 0 if deadlines have passed already, Infinity without any.
   * @internal
   */
  get nextInMs(): number {
    const untilFirst = Math.max(0, (this.first()?.at ?? Infinity) - this.now);
    return Math.min(untilFirst, this.unstarted.size > 0 ? 1 : Infinity);
  }

  /**
   * Applies a time entry. New deadlines count from here: their commands were proposed at some time before this entry,
   * perhaps long after the previous one.
   * @internal
   */
  advance(now: number, expired: (names: Iterable<string>) => void): void {
    this.now = now;
    for (const { name, afterMs } of this.unstarted.values()) {
      // One more, because cluster time is rounded down.
      this.put({ name, afterMs, at: now + afterMs + 1 });
    }
    this.unstarted.clear();
    if (this.heap.size > 2 * this.size) this.replaceBy(now, this.all());
    // The first is always taken. Otherwise a state machine that reads no name would cause entries without end.
    const first = this.takePassed();
    if (first !== undefined) expired(this.passedFrom(first));
  }

  /** @internal */
  all(): readonly Deadline[] {
    return [...this.byName.values()];
  }

  /** @internal */
  replaceBy(now: number, deadlines: readonly Deadline[]): void {
    this.clear();
    this.now = now;
    for (const deadline of deadlines) this.put(deadline);
  }

  private put(deadline: Deadline): void {
    if (!this.byName.has(deadline.name)) this.characters += deadline.name.length;
    this.byName.set(deadline.name, deadline);
    if (deadline.at === Infinity) this.unstarted.set(deadline.name, deadline);
    else this.heap.add(deadline);
  }

  private *passedFrom(first: string): Generator<string> {
    yield first;
    for (let count = 1; count < maxPerEntry; count++) {
      const name = this.takePassed();
      if (name === undefined) return;
      yield name;
    }
  }

  private takePassed(): string | undefined {
    const first = this.first();
    if (first === undefined || first.at > this.now) return undefined;
    this.delete(first.name);
    return first.name;
  }

  private first(): Deadline | undefined {
    const { heap, byName } = this;
    while (heap.first !== undefined && byName.get(heap.first.name) !== heap.first) {
      heap.removeFirst();
    }
    return heap.first;
  }
}
