import type { QueueDraft } from './queue-draft.js';

/** Sets fields of a queue, and removes those that are undefined. Returns the difference in the number of fields. */
export function changeMeta(
  queue: QueueDraft,
  changes: Record<string, string | number | undefined>,
): number {
  const before = queue.meta();
  const fields = Object.entries({ ...before, ...changes }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] as const],
  );
  const text = JSON.stringify(Object.fromEntries(fields));
  // Each new Queue sets the same fields again. A write would be a conflict for all workers.
  if (text !== JSON.stringify(before)) queue.draft.set(queue.keys.meta, text);
  return Math.abs(fields.length - Object.keys(before).length);
}

export function setPaused(queue: QueueDraft, isPaused: boolean): void {
  changeMeta(queue, { paused: isPaused ? 1 : undefined });
  queue.emit(isPaused ? 'paused' : 'resumed');
}
