import type { Scheduler } from '../rules/scheduler-record.js';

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
