import type { FaultRequest } from '@quorate/contract';
import { ownerName } from '../faults/owner.js';
import type { Received } from '../received.js';
import type { ReportedEvent } from './reported-event.js';

/** A fault between a node and a peer, for as long as it was active. */
export interface FaultSpan extends Pick<FaultRequest, 'peer' | 'direction' | 'effect'> {
  readonly key: string;
  /** Where it was injected. */
  readonly node: string;
  /** null if it has no name. */
  readonly owner: string | null;
  readonly from: number;
  /** null while it is active. */
  to: number | null;
}

export const faultTypes = ['fault-injected', 'fault-healed', 'started'] as const;

/** All reported faults, oldest first. A restart of the node ends its faults. */
export function faultsOf(history: Received, events: readonly ReportedEvent[]): FaultSpan[] {
  const spans = new Map<string, FaultSpan>();
  function begin(node: string, run: string, from: number, fault: FaultRequest & { id: string }) {
    const { id, peer, direction, effect, owner } = fault;
    const key = `${node}/${run}/fault/${id}`;
    if (spans.has(key)) return;
    spans.set(key, { key, node, peer, direction, effect, owner: ownerName(owner), from, to: null });
  }
  for (const { node, run, t, event } of events) {
    if (event.type === 'fault-injected') begin(node, run, t, event);
    if (event.type === 'fault-healed') {
      const span = spans.get(`${node}/${run}/fault/${event.id}`);
      if (span) span.to = t;
    } else if (event.type === 'started') {
      for (const span of spans.values()) if (span.node === node) span.to ??= t;
    }
  }
  // The event of a fault that is still active may no longer be kept.
  for (const { id, frames } of history.nodes.values()) {
    if (!frames.last) continue;
    const { t, frame } = frames.last;
    for (const fault of frame.status.faults ?? []) {
      begin(id, frame.run, t - fault.ttlMs + fault.leftMs, fault);
    }
  }
  return [...spans.values()].sort((one, other) => one.from - other.from);
}
