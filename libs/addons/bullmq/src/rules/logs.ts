import type { JobRecord } from '../job-record.js';
import { uniqueName } from '../unique-name.js';
import type { QueueDraft } from './queue-draft.js';

const maxRemovedRows = 100;

/** Returns the number of rows. If that is above `keep`, call `trimLog`. */
export function addLogRow(queue: QueueDraft, id: string, row: string, keep: number): number {
  const job = queue.existingJob(id, 'addLog');
  const [first, next] = job.logRows ?? [0, 0];
  job.folder ??= uniqueName();
  job.logRows = [first, next + 1];
  queue.draft.setJson(queue.keys.logRow(job.folder, next), row);
  return trimLog(queue, job, keep);
}

/** Removes as many old rows as fit a step, and returns how many rows are left. */
export function trimLog(queue: QueueDraft, job: JobRecord | null, keep: number): number {
  if (job?.logRows === undefined || job.folder === undefined) return 0;
  const [first, next] = job.logRows;
  const end = Math.min(next - keep, first + maxRemovedRows);
  let row = first;
  while (row < end) queue.draft.remove(queue.keys.logRow(job.folder, row++));
  job.logRows = [row, next];
  queue.save(job);
  return next - row;
}
