import workerUrl from '../cluster/worker.ts?entry-url';
import type { ToWorker } from '../protocol.js';

/** The worker with the cluster. It needs the most time to load, so import this file first. */
export const worker = new Worker(workerUrl, { type: 'module' });

export function tellWorker(message: ToWorker): void {
  worker.postMessage(message);
}
