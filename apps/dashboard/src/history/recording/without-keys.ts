import type { NodeEvent, ProcessList, TraceRecord } from '@quorate/contract';

/**
 * Where a log line may begin to name keys or prefixes: after the audit level, in text or JSON; at a quotation; and at a member's
 * limits. The whole rest is cut, because a key may contain quotes, and the supervisor truncates long lines.
 */
const keyPart = /(^\S+ AUDIT |"level":"audit"| '|"prefixLimits").*/s;

export function processesWithoutKeys(list: ProcessList): ProcessList {
  const cut = (line: string) => line.replace(keyPart, '$1…');
  return { ...list, processes: list.processes.map((one) => ({ ...one, log: one.log.map(cut) })) };
}

/** Keeps only the indexes of a mark. Its other fields name keys, actions and commands. */
export function traceWithoutKeys(record: TraceRecord): TraceRecord {
  if (record.kind !== 'mark') return record;
  const { kind, at, last, durable, commit, applied } = record;
  return { kind, at, last, durable, commit, applied };
}

/** An embedded member publishes its limited prefixes in the cluster's configuration. */
export function eventWithoutKeys(event: NodeEvent): NodeEvent {
  if (event.type !== 'configuration-changed') return event;
  const omit = (name: string, value: unknown) => (name === 'prefixLimits' ? undefined : value);
  return JSON.parse(JSON.stringify(event, omit)) as NodeEvent;
}
