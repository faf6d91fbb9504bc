import type { Client } from '@quorate/client';
import { checkClient } from '@quorate/client/internals';
import { jobStates } from '@quorate/queue/internals';
import { dueForMs, type QueueRow, readRows } from './rows.js';
import { findQueues, type FoundQueues, readablePrefixes } from './search.js';

const searches = new WeakMap<
  Client,
  { readonly found: Promise<FoundQueues>; validUntil: number }
>();

/**
 * Gauges in Prometheus's text format, for the queues of `quorate/queue` and of BullMQ that the
 * client can read. Pass the same client each time, so that the calls can share a search for the
 * queues.
 *
 * A queue's gauges have the labels `kind`, `prefix` and `queue`. For BullMQ, parents that wait for
 * children count as delayed, and the oldest due job is found among up to ten priorities.
 *
 * The search stops after 200 queues or at most three million other keys. A client with a prefix
 * narrows it. Its result is cached for about 2 s per large queue and per 10,000 other keys.
 */
export async function queueMetrics(db: Client): Promise<string> {
  checkClient('queueMetrics', db);
  const { queues, isComplete } = await recentSearch(db);
  const rows = await readRows(db, queues);
  const labels = ({ kind, prefix, name }: QueueRow) =>
    `kind="${kind}",prefix="${escaped(db.prefix + prefix)}",queue="${escaped(name)}"`;
  return [
    gauge(
      'quorate_queue_jobs',
      'Jobs in each state',
      rows.flatMap((row) =>
        jobStates.map((state) => `{${labels(row)},state="${state}"} ${row[state]}`),
      ),
    ),
    gauge(
      'quorate_queue_workers',
      'Running workers',
      rows.flatMap((row) => (row.workers === null ? [] : `{${labels(row)}} ${row.workers}`)),
    ),
    gauge(
      'quorate_queue_oldest_due_seconds',
      'How long the oldest due job has waited',
      rows.map((row) => `{${labels(row)}} ${(dueForMs(row) ?? 0) / 1000}`),
    ),
    gauge('quorate_queue_search_complete', '0 if the search for queues has reached a limit', [
      ` ${Number(isComplete)}`,
    ]),
  ].join('');
}

async function recentSearch(db: Client): Promise<FoundQueues> {
  const last = searches.get(db);
  if (last && performance.now() < last.validUntil) return last.found;
  const found = readablePrefixes(db).then((prefixes) => findQueues(db, prefixes));
  const search = { found, validUntil: Infinity };
  searches.set(db, search);
  search.validUntil = await found.then(
    ({ restMs }) => performance.now() + restMs,
    () => 0,
  );
  return found;
}

function gauge(name: string, help: string, samples: readonly string[]): string {
  const lines = samples.map((sample) => `${name}${sample}\n`);
  return `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${lines.join('')}`;
}

function escaped(label: string): string {
  return label.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
}
