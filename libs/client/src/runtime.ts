/** Whether `setImmediate` and `process` work. In the Edge Runtime of Next.js they exist, but throw. */
export function hasNodeFunctions(): boolean {
  return typeof setImmediate === 'function' && !('EdgeRuntime' in globalThis);
}

/** Runs after the other input of this turn of the event loop. A browser has only timers for that, which are slow. */
export function afterInput(run: () => void): void {
  if (hasNodeFunctions()) setImmediate(run);
  else queueMicrotask(run);
}
