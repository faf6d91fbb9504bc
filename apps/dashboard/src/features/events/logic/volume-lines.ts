import type { EventLogEntry } from '../../../history/event-log.js';
import type { History } from '../../../history/history.js';
import { recoveriesOf } from '../../../history/timeline/recoveries.js';
import { type FeedLine, lineOf } from './line.js';

/** Wipes and recoveries. No node has an event for them, because the nodes are down. */
export function volumeLines(history: History, until: number): FeedLine[] {
  const lineAt = (t: number, text: string) => lineOf([{ key: `${text}/${t}`, t }], 'volume', text);
  const lists = history.processes.between(-Infinity, until);
  const wipes = lists.slice(1).flatMap(({ t, list }, before) => {
    const earlier = (id: string) => lists[before]?.list.processes.find((one) => one.id === id);
    return list.processes
      .filter(({ id, wipedAt }) => wipedAt !== undefined && wipedAt !== earlier(id)?.wipedAt)
      .map(({ id }) => lineAt(t, `${id} was wiped`));
  });
  const recoveries = recoveriesOf(history)
    .filter(({ t }) => t <= until)
    .map(({ t, node }) => lineAt(t, `The cluster was recovered from ${node}`));
  return [...wipes, ...recoveries];
}

/** An empty node does not know that the supervisor is about to join it, so its advice is wrong. */
export function awaitsRejoin(entry: EventLogEntry, history: History): boolean {
  if (entry.kind !== 'event' || entry.event.type !== 'founding-waits') return false;
  const recovery = history.processes.at(entry.t)?.list.recovery;
  return recovery?.step === 'done' && (recovery.rejoining ?? []).includes(entry.node);
}
