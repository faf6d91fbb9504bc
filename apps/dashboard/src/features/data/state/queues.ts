import { findQueues, type QueueAddress, readRows } from '@quorate/job-admin';
import { withClient } from '../../../api/request.js';
import type { Source } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';

/** A row takes about ten requests. */
const restMsPerRow = 300;

/** Reads the node's own copy, so that the search sends no messages. */
export function searchQueues({ address }: Source, prefixes: readonly string[]) {
  return withClient(address, (db) => findQueues(db, prefixes, { consistency: 'local' }));
}

export function liveSearch(prefixes: () => readonly string[], revision: () => number) {
  return new LiveRead(
    () => JSON.stringify([revision(), prefixes()]),
    (source) => searchQueues(source, prefixes()),
    (_tookMs, { restMs }) => restMs,
  );
}

export function liveRows(queues: () => readonly QueueAddress[], revision: () => number) {
  return new LiveRead(
    () => JSON.stringify([revision(), queues()]),
    ({ address, consistency }) =>
      withClient(address, (db) => readRows(db, queues(), { consistency })),
    (_tookMs, { length }) => length && Math.max(1_000, length * restMsPerRow),
  );
}
