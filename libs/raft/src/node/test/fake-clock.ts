import { setImmediate } from 'node:timers/promises';
import type { Clock } from '../../driver/options.js';

/** Turns of the event loop in which nodes exchange messages before the next timer fires. */
const turnsBetweenTimers = 5;

interface Timer {
  readonly at: number;
  readonly fire: () => void;
}

/** A clock for nodes in one process. It only advances when a test calls its methods. */
export class FakeClock implements Clock {
  private time = 0;
  private readonly timers = new Set<Timer>();

  now(): number {
    return this.time;
  }

  wall(): number {
    return this.time;
  }

  setTimer(delayMs: number, fire: () => void): () => void {
    const timer = { at: this.time + delayMs, fire };
    this.timers.add(timer);
    return () => this.timers.delete(timer);
  }

  /** Advances the time, and fires the timers that are due, in order. */
  async pass(ms: number): Promise<void> {
    const end = this.time + ms;
    for (let due = this.next(end); due !== null; due = this.next(end)) {
      this.time = Math.max(this.time, due.at);
      this.timers.delete(due);
      due.fire();
      await this.settle();
    }
    this.time = end;
    await this.settle();
  }

  /** Advances the time without firing timers, as if the processes were suspended. */
  sleep(ms: number): void {
    this.time += ms;
  }

  /** Advances the time until the work is done. */
  async meanwhile<T>(work: Promise<T>): Promise<T> {
    let isDone = false as boolean;
    const settled = work.finally(() => (isDone = true));
    settled.catch(() => undefined);
    for (let turn = 0; !isDone; turn++) {
      if (turn > 10_000) throw new Error('the work does not end');
      await this.pass(10);
    }
    return settled;
  }

  private async settle(): Promise<void> {
    for (let turn = 0; turn < turnsBetweenTimers; turn++) await setImmediate();
  }

  private next(end: number): Timer | null {
    let first: Timer | null = null;
    for (const timer of this.timers) {
      if (timer.at <= end && timer.at < (first?.at ?? Infinity)) first = timer;
    }
    return first;
  }
}
