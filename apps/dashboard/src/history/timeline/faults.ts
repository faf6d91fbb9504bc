import type { FaultEffect, FaultRequest } from '@quorate/contract';
import { ownerName } from '../faults/owner.js';
import type { History } from '../history.js';
import type { ProcessEvent } from './process-events.js';
import type { ReportedEvent } from './reported-event.js';

/** A fault between a node and a peer, for as long as it was in force. */
export interface FaultSpan {
  readonly key: string;
  /** Where it was injected. */
  readonly node: string;
  readonly peer: string;
  readonly direction: FaultRequest['direction'];
  readonly effect: FaultEffect;
  /** null if it has no name. */
  readonly owner: string | null;
  readonly from: number;
  /** null while it is in force. */
  readonly to: number | null;
}

export const faultTypes = ['fault-injected', 'fault-healed'] as const;

/** All reported faults, oldest first. A restart of the node ends its faults. */
export function faultsOf(
  history: History,
  events: readonly ReportedEvent[],
  processEvents: readonly ProcessEvent[],
): FaultSpan[] {
  const ends = [
    ...events.flatMap(({ node, t, event }) => {
      return event.type === 'fault-healed' ? [{ node, t, id: event.id }] : [];
    }),
    ...processEvents.flatMap(({ node, t, what }) =>
      what === 'started' ? [{ node, t, id: null }] : [],
    ),
  ].sort((one, other) => one.t - other.t);
  const injected = events.flatMap(({ event, ...one }) =>
    event.type === 'fault-injected' ? [spanOf({ ...one, event })] : [],
  );
  const known = new Set(injected.map(({ node, id }) => `${node}/${id}`));
  return [...injected, ...activeWithoutEvent(history, known)]
    .map(({ id, ...span }): FaultSpan => {
      const end = ends.find(
        (one) => one.node === span.node && one.t > span.from && (one.id === id || one.id === null),
      );
      return { ...span, to: end?.t ?? null };
    })
    .sort((one, other) => one.from - other.from);
}

type Beginning = Omit<FaultSpan, 'to'> & { readonly id: string };

function spanOf({ key, node, t, event }: ReportedEvent<'fault-injected'>): Beginning {
  return {
    key,
    id: event.id,
    node,
    peer: event.peer,
    direction: event.direction,
    effect: event.effect,
    owner: ownerName(event.owner),
    from: t,
  };
}

/** Faults that the nodes report as active, but whose events are no longer kept. */
function activeWithoutEvent(history: History, known: ReadonlySet<string>): Beginning[] {
  return [...history.nodes.values()].flatMap(({ id: node, frames }) => {
    const last = frames.last;
    return (last?.frame.status.faults ?? [])
      .filter(({ id }) => !known.has(`${node}/${id}`))
      .map(({ id, peer, direction, effect, owner, ttlMs, leftMs }) => ({
        key: `${node}/fault/${id}`,
        ...{ id, node, peer, direction, effect, owner: ownerName(owner) },
        from: (last?.t ?? 0) - (ttlMs - leftMs),
      }));
  });
}
