import { hasNodeFunctions } from '../runtime.js';

/**
 * Lets `fetch` notice which of its idle connections were closed while the process was blocked. A write that cannot be
 * repeated would fail on one of them with the outcome `unknown`. A browser watches its connections in another thread.
 */
export async function noticeClosedConnections(): Promise<void> {
  if (!hasNodeFunctions() || 'document' in globalThis) return;
  // The event loop reads its sockets between two such callbacks, but not always before the first.
  await new Promise((resolve) => setImmediate(resolve));
  await new Promise((resolve) => setImmediate(resolve));
}
