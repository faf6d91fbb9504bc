/** Whether `setImmediate` and `process` work. In the Edge Runtime of Next.js they exist, but throw. */
export function hasNodeFunctions(): boolean {
  return typeof setImmediate === 'function' && !('EdgeRuntime' in globalThis);
}

/** Bundles for browsers would reject an import from Node.js, and may have a partial `process`. */
export function nodeProcess(): Partial<typeof process> | undefined {
  return hasNodeFunctions() ? globalThis.process : undefined;
}
