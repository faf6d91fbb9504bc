import type { FinishedStatus, JobJson } from 'bullmq';
import { jobJsonOf, type JobRecord } from '../job-record.js';
import { sortable, stateNamed, states } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import { keysOf } from '../rules/metrics.js';
import { priorityDigits } from '../rules/queue-draft.js';
import { refusals } from '../rules/refusals.js';
import { type Batches, batchesKey, finishBatches } from '../tasks/batches.js';
import { boundsOf, keysInRange, type Range } from './ranges.js';

/** Returns the job in BullMQ's form, with its data. Returns undefined if the job was removed before its data was read. */
export async function withData(
  access: QueueAccess,
  job: JobRecord | undefined,
  keys = access.keys,
): Promise<JobJson | undefined> {
  if (job === undefined) return undefined;
  const key = keys.key('data', job.id);
  const data = job.data ?? (await access.call((db, options) => db.get(key, options)));
  if (data !== null) return jobJsonOf(job, data);
  // `updateData` may have moved the data into the record.
  const later = await access.job(job.id, keys);
  return later?.data === undefined ? undefined : jobJsonOf(later, later.data);
}

/** Returns BullMQ's code for the job (-1 missing, 0 not finished, 1 completed, 2 failed), with the result or the error. */
export async function outcomeOf(access: QueueAccess, id: string): Promise<[number, string]> {
  const job = await access.job(id);
  if (job === undefined) return [-1, refusals.noJob(access.keys.jobKey(id), 'isFinished').message];
  if (job.state === 'completed') return [1, job.returnvalue ?? 'null'];
  return job.state === 'failed' ? [2, job.failedReason ?? ''] : [0, ''];
}

/** Returns the counts as they were at one moment. They include all jobs of the batches that were committed before the call. */
export async function countsOf(access: QueueAccess, types: readonly string[]): Promise<number[]> {
  const keys = [...states.map((state) => access.keys.key('counts', state)), batchesKey];
  let { values } = await access.readTogether(keys);
  if (await finishBatches(access, values.at(-1) as Batches | undefined)) {
    ({ values } = await access.readTogether(keys));
  }
  const counts = new Map<unknown, unknown>(states.map((state, i) => [state, values[i]]));
  if (types.includes('repeat')) {
    counts.set('repeat', await access.count(access.keys.key('schedule')));
  }
  return types.map((type) => Number(counts.get(stateNamed(type) ?? type) ?? 0));
}

export function countDelayedBefore(access: QueueAccess, time: number): Promise<number> {
  const prefix = access.keys.tickets('delayed');
  return access.count(prefix, { after: prefix + sortable(time), reverse: true });
}

export function countWithPriority(access: QueueAccess, priority: number): Promise<number> {
  const { keys } = access;
  if (priority === 0) return access.count(keys.tickets('waiting'));
  return access.count(keys.tickets('prioritized') + sortable(priority, priorityDigits));
}

export async function idsOf(access: QueueAccess, type: string, range: Range, isAscending: boolean) {
  const state = stateNamed(type);
  if (state === undefined) return [];
  const tickets = await keysInRange(access, access.keys.tickets(state), range, isAscending);
  const ids = tickets.map((ticket) => access.keys.idIn(ticket));
  // BullMQ reverses these two lists itself, so they are passed in the opposite order.
  return isAscending && (state === 'waiting' || state === 'active') ? ids.reverse() : ids;
}

export async function logOf(access: QueueAccess, id: string, range: Range, isAscending: boolean) {
  const { keys } = access;
  const { folder = '', logRows: [first, next] = [0, 0] } = (await access.job(id)) ?? {};
  const [from, to] = boundsOf(range, next - first);
  const firstRow = isAscending ? first + from : next - to;
  const after = firstRow > 0 ? keys.logRow(folder, firstRow - 1) : undefined;
  const rows = await access.entries(keys.logRow(folder), { after, limit: to - from });
  const logs = rows.map((row) => String(row.json()));
  return { logs: isAscending ? logs : logs.reverse(), count: next - first };
}

export async function metricsOf(
  access: QueueAccess,
  state: FinishedStatus,
  range: Range,
): Promise<[string[], string[], number]> {
  const keys = keysOf(access, state);
  const { values } = await access.readTogether([keys.total, keys.mark, keys.points]);
  const [total = 0, mark = [], points = []] = values as [number?, number[]?, number[]?];
  const page = points.slice(...boundsOf(range, points.length));
  return [[total, ...mark].map(String), page.map(String), points.length];
}
