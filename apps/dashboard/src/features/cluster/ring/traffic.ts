import type { TraceRecord } from '@quorate/contract';
import type { History } from '../../../history/history.js';

/** What went from one node to another in the last second. */
export interface Traffic {
  readonly from: string;
  readonly to: string;
  /** Messages a second. */
  readonly rate: number;
}

/** Single messages and counts are reported at different times. One second contains both. */
const overMs = 1_000;

export const linkOf = (from: string, to: string): string => `${from}>${to}`;

/** Traffic by link, up to a time. The sender's report counts; without one, the receiver's. */
export function trafficAt(history: History, t: number): Map<string, Traffic> {
  const sent = new Map<string, Traffic>();
  const received = new Map<string, Traffic>();
  for (const [id, { trace }] of history.nodes) {
    const records = trace.all();
    for (let at = trace.countUntil(t) - 1; at >= 0; at--) {
      const timed = records[at];
      if (!timed || timed.t <= t - overMs) break;
      note(id, timed.record, sent, received);
    }
  }
  return new Map([...received, ...sent]);
}

function note(
  node: string,
  record: TraceRecord,
  sent: Map<string, Traffic>,
  received: Map<string, Traffic>,
): void {
  switch (record.kind) {
    case 'sent':
      add(sent, node, record.to, 1);
      return;
    case 'received':
      add(received, record.from, node, 1);
      return;
    case 'counted':
      for (const { peer, direction, count } of record.messages) {
        if (direction === 'out') add(sent, node, peer, count);
        else add(received, peer, node, count);
      }
      return;
    default:
      return;
  }
}

function add(traffic: Map<string, Traffic>, from: string, to: string, count: number): void {
  const link = linkOf(from, to);
  const rate = (traffic.get(link)?.rate ?? 0) + (count * 1_000) / overMs;
  traffic.set(link, { from, to, rate });
}
