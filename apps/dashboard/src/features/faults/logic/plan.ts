import type { FaultEffect, FaultRequest } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { NodeView } from '../../../history/cluster/node-view.js';
import type { LinkRule } from '../../../history/faults/link-directions.js';

/** A rule, and the node that applies it. */
export interface Placement {
  readonly rule: LinkRule;
  readonly node: string;
  readonly request: Pick<FaultRequest, 'peer' | 'direction' | 'effect'>;
}

/**
 * - `chaos-off`: both ends were started without `QUORATE_CHAOS=on`
 * - `unreachable`: neither end answers this page
 */
export type Unplaceable = 'chaos-off' | 'unreachable';

export interface Placed {
  readonly placements: readonly Placement[];
  readonly unplaced: readonly { readonly rule: LinkRule; readonly why: Unplaceable }[];
}

/** Assigns each rule to the sender, or to the receiver if the sender cannot apply it. */
export function place(rules: readonly LinkRule[], view: ClusterView): Placed {
  const nodes = new Map(view.nodes.map((node) => [node.id, node]));
  const placements: Placement[] = [];
  const unplaced: Placed['unplaced'][number][] = [];
  for (const rule of rules) {
    const { from, to, effect } = rule;
    if (takesFaults(nodes.get(from))) {
      placements.push({ rule, node: from, request: { peer: to, direction: 'out', effect } });
    } else if (takesFaults(nodes.get(to))) {
      placements.push({ rule, node: to, request: { peer: from, direction: 'in', effect } });
    } else {
      const someLive = [from, to].some((id) => nodes.get(id)?.liveness === 'live');
      unplaced.push({ rule, why: someLive ? 'chaos-off' : 'unreachable' });
    }
  }
  return { placements, unplaced };
}

export function takesFaults(node: NodeView | undefined): boolean {
  return node?.liveness === 'live' && node.status !== null && node.status.faults !== null;
}

/** Rules for both directions between each node of the one group and each of the other. */
export function between(
  these: readonly string[],
  those: readonly string[],
  effect: FaultEffect,
): LinkRule[] {
  return these.flatMap((one) =>
    those.flatMap((other) => [
      { from: one, to: other, effect },
      { from: other, to: one, effect },
    ]),
  );
}

export const cut: FaultEffect = { type: 'cut' };
