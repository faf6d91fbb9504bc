import { AsyncLocalStorage } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import type { Lifetime, Random, Timeline } from '@quorate/raft-sim/parts';

/** The process of a node or an application. Its timers stop while it is paused, and end with it. */
export interface Host {
  readonly id: string;
  readonly lifetime: Lifetime;
}

export const currentHost = new AsyncLocalStorage<Host>();
export const realImmediate = setImmediate;
export const startDate = Date.UTC(2030, 0);

interface Run {
  readonly timeline: Timeline;
  readonly random: Random;
  /** Owns the timers that belong to no host. */
  readonly lifetime: Lifetime;
}

let run: Run;

/** From now on, all clocks, timers and `Math.random` belong to this run. */
export function useRun(next: Run): void {
  run = next;
  Math.random = () => run.random.next();
  Date.now = () => startDate + Math.floor(run.timeline.now);
}

/** Runs `act` in the host: now, after its pause, or never. */
export function enter(host: Host, act: () => void): void {
  host.lifetime.enter(() => currentHost.run(host, act));
}

/** Has the members of a Node.js timer that the product uses. */
class Timer {
  #cancel: (() => void) | undefined;
  readonly #host = currentHost.getStore();

  constructor(
    private readonly lifetime: Lifetime,
    private readonly fire: () => void,
    private readonly delayMs: number,
    private readonly repeats = false,
  ) {
    this.refresh();
  }

  refresh(): this {
    this.close();
    this.#cancel = this.lifetime.setTimer(this.delayMs, () => {
      if (this.repeats) this.refresh();
      if (this.#host === undefined) this.fire();
      else currentHost.run(this.#host, this.fire);
    });
    return this;
  }

  close(): void {
    this.#cancel?.();
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

const starting =
  (repeats: boolean) =>
  (fire: (...args: unknown[]) => void, ms = 1, ...args: unknown[]) => {
    const { lifetime } = currentHost.getStore() ?? run;
    // Node.js treats delays in the same way.
    const delayMs = ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1;
    return new Timer(lifetime, () => fire(...args), delayMs, repeats);
  };
const clear = (timer?: Timer | null) => timer?.close();

const virtualTimers = {
  setTimeout: starting(false),
  setInterval: starting(true),
  // It outlives its host, because all nodes share the queues of `inTurn`, which one lost turn would block.
  setImmediate: (fire: () => void) => new Timer(run.lifetime, fire, 0),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

/** Call this before the product loads, because it copies timers so that fake timers cannot stop a node. */
export function replaceTimers(): void {
  Object.assign(globalThis, virtualTimers);
  Object.assign(timers, virtualTimers);
  timerPromises.setImmediate = <T>(value?: T) =>
    new Promise<T>((resolve) => setImmediate(() => resolve(value as T)));
  syncBuiltinESMExports();
  performance.now = () => run.timeline.now;
  AbortSignal.timeout = (ms) => {
    const control = new AbortController();
    setTimeout(() => control.abort(new DOMException('The time is over.', 'TimeoutError')), ms);
    return control.signal;
  };
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
