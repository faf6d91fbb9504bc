import type { FaultRequest } from '@quorate/contract';
import { ownerName } from '../faults/owner.js';
import type { Received } from '../received.js';
import type { ReportedEvent } from './reported-event.js';

/** A fault between a node and a peer, for as long as it was active. */
export interface FaultSpan extends Pick<FaultRequest, 'peer' | 'direction' | 'effect'> {
  readonly key: string;
  /** The node at which the fault was injected. */
  readonly node: string;
  /** The name of the fault's owner, who injected it; null if there is none. */
  readonly owner: string | null;
  readonly from: number;
  /** When the fault ended; null while it is active. */
  to: number | null;
}

export const faultTypes = ['fault-injected', 'fault-healed', 'started'] as const;

/** All faults that the nodes have reported, oldest first. A node's restart ends its faults. */
export function faultsOf(history: Received, events: readonly ReportedEvent[]): FaultSpan[] {
  const spans = new Map<string, FaultSpan>();

  /** Adds a fault, unless it is known already. */
  function begin(node: string, run: string, from: number, fault: FaultRequest & { id: string }) {
    const { id, peer, direction, effect, owner } = fault;
    const key = keyOf(node, run, id);
    if (spans.has(key)) return;
    spans.set(key, { key, node, peer, direction, effect, owner: ownerName(owner), from, to: null });
  }

  for (const { node, run, t, event } of events) {
    if (event.type === 'fault-injected') {
      begin(node, run, t, event);
    } else if (event.type === 'fault-healed') {
      const span = spans.get(keyOf(node, run, event.id));
      if (span) span.to = t;
    } else if (event.type === 'started') {
      for (const span of spans.values()) if (span.node === node) span.to ??= t;
    }
  }

  // The history may have dropped the event of a fault that is still active. The status lists it.
  for (const { id, frames } of history.nodes.values()) {
    if (!frames.last) continue;
    const { t: reportedAt, frame } = frames.last;
    for (const fault of frame.status.faults ?? []) {
      const activeForMs = fault.ttlMs - fault.leftMs;
      begin(id, frame.run, reportedAt - activeForMs, fault);
    }
  }
  return [...spans.values()].sort((one, other) => one.from - other.from);
}

/** A fault's id is unique only within one run of a node. */
function keyOf(node: string, run: string, faultId: string): string {
  return `${node}/${run}/fault/${faultId}`;
}
