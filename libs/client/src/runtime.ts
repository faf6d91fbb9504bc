/** Whether `setImmediate` and `process` work. In the Edge Runtime of Next.js they exist, but throw. */
export function hasNodeFunctions(): boolean {
  return typeof setImmediate === 'function' && !('EdgeRuntime' in globalThis);
}
