import { Random } from '@quorate/raft-sim/parts';
import { startTime } from '../protocol.js';
import type { Run } from './run.js';

/**
 * Replaces the clocks, timers and random numbers of this worker by those of a simulation. So everything that runs in it
 * is repeatable, and stops while the simulation is paused. Call it again for the next simulation.
 * @returns a function that restores them
 */
export function simulateGlobals({ timeline }: Pick<Run, 'timeline'>): () => void {
  const restores: (() => void)[] = [];
  const random = new Random(0);
  const timers = new Map<number, () => void>();
  let lastTimer = 0;
  const define = (target: object, values: Record<string, unknown>) => {
    for (const [name, value] of Object.entries(values)) {
      const before: unknown = Reflect.get(target, name);
      restores.push(() => Reflect.set(target, name, before));
      Object.defineProperty(target, name, { value, configurable: true, writable: true });
    }
  };
  define(performance, { now: () => timeline.now });
  define(Date, { now: () => startTime + timeline.now });
  define(Math, { random: () => random.next() });
  define(crypto, { getRandomValues: (bytes: Uint8Array) => fill(bytes, random) });
  define(globalThis, {
    setTimeout: (fire: () => void, delayMs = 0) => {
      const id = ++lastTimer;
      const cancel = timeline.after(delayMs, () => {
        timers.delete(id);
        timeline.expectPromises();
        fire();
      });
      timers.set(id, cancel);
      return id;
    },
    clearTimeout: (id: number) => {
      timers.get(id)?.();
      timers.delete(id);
    },
  });
  return () => {
    for (const restore of restores) restore();
  };
}

function fill(bytes: Uint8Array, random: Random): Uint8Array {
  for (const at of bytes.keys()) bytes[at] = random.integer([0, 255]);
  return bytes;
}
