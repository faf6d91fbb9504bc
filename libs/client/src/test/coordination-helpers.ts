import { once } from 'node:events';
import { vi } from 'vitest';
import type { HeldLock } from '../coordination/lock-handle.js';

export const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

export const later = <T>(ms: number, value: T) =>
  new Promise<T>((resolve) => setTimeout(() => resolve(value), ms));

export const untilAborted = ({ signal }: Pick<HeldLock, 'signal'>) => once(signal, 'abort');

/** Moves the steady clock without running the timers, as a pause of the process does. */
export function pauseProcess(ms: number): void {
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + ms);
}

/** Moves only the wall clock, as a suspension of the machine does. */
export function suspendMachine(ms: number): void {
  vi.setSystemTime(Date.now() + ms);
}
