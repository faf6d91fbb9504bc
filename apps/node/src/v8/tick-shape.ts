import { executionAsyncResource } from 'node:async_hooks';

const kept: object[] = [];

/**
 * Keeps a reference to one of the objects that Node.js creates for each callback of `process.nextTick`. V8 creates
 * them quickly as long as it has their shape (hidden class). It discards the shape when the garbage collector runs
 * while no such object exists, and all requests are slower from then on.
 */
export function keepTickShape(): void {
  process.nextTick(() => kept.push(executionAsyncResource()));
}

/** The kept objects, for the test. */
export function keptTicks(): readonly object[] {
  return kept;
}
