import { backend } from '../api/backend.js';

/** Page time, ms: the browser's wall clock, or the time of a simulation. It never goes back. */
export function pageTime(): number {
  return backend().now();
}
