import type { NodeEvent, ProcessList } from '@quorate/contract';

/**
 * Where a log line may begin to name keys or prefixes: after the audit level, in text or JSON; at a quotation; and at a member's
 * limits. The whole rest is cut, because a key may contain quotes, and the supervisor truncates long lines.
 */
const keyPart = /(^\S+ AUDIT |"level":"audit"| '|"prefixLimits").*/s;

export function processesWithoutKeys(list: ProcessList): ProcessList {
  const cut = (line: string) => line.replace(keyPart, '$1…');
  return { ...list, processes: list.processes.map((one) => ({ ...one, log: one.log.map(cut) })) };
}

/** An embedded member publishes its limited prefixes in the cluster's configuration. */
export function eventWithoutKeys(event: NodeEvent): NodeEvent {
  if (event.type !== 'configuration-changed') return event;
  const omit = (name: string, value: unknown) => (name === 'prefixLimits' ? undefined : value);
  return JSON.parse(JSON.stringify(event, omit)) as NodeEvent;
}
