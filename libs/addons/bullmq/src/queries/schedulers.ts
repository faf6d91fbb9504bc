import type { QueueAccess } from '../queue-access.js';
import type { Scheduler } from '../rules/scheduler-record.js';
import { keysInRange, type Range } from './ranges.js';

export function read(access: QueueAccess, id: string): Promise<Scheduler | undefined> {
  return access.read(access.keys.key('schedulers', id));
}

/** Returns a flat list, in which each scheduler's id is followed by the time of its next job. */
export async function idsAndTimes(access: QueueAccess, range: Range, isAscending: boolean) {
  const { keys } = access;
  const page = await keysInRange(access, keys.key('schedule'), range, isAscending);
  return page.flatMap((key) => [keys.idIn(key), String(keys.numberIn(key))]);
}

/** The fields of a scheduler as text, with the names that BullMQ reads. */
export function fieldsOf(scheduler: Scheduler | undefined): Record<string, string> {
  if (scheduler === undefined) return {};
  const { repeat, iterations, data, opts } = scheduler;
  const template = Object.entries({ data, opts: JSON.stringify(opts) });
  const fields = [
    ...Object.entries<string | number | null>({ ...repeat, ic: iterations }),
    ...template.filter(([, json]) => json !== '{}'),
  ];
  return Object.fromEntries(
    fields.flatMap(([name, value]) => (value === null ? [] : [[name, String(value)]])),
  );
}
