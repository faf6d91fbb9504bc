import type { NodeView } from '../cluster/node-view.js';
import { activeFaults, type ActiveFault } from './active-faults.js';
import { isSameLink, type LinkDirection } from './link-directions.js';

/**
 * The state of the link from one node to another.
 * - `cut`, `flapping`, `lossy`, `delayed`: by an injected fault; the worst one if there are several
 * - `down`: one of the two is not running, or nobody hears either
 * - `disconnected`: the sender has no connection, and no injected fault explains it
 */
export type LinkState = 'up' | 'delayed' | 'lossy' | 'flapping' | 'cut' | 'disconnected' | 'down';

export interface LinkView extends LinkDirection {
  readonly state: LinkState;
  /** The injected faults on this link. */
  readonly faults: readonly ActiveFault[];
}

/** All links between two members, and other links with faults. */
export function reachability(view: { readonly nodes: readonly NodeView[] }): LinkView[] {
  const faults = activeFaults(view);
  const ids = linkedNodes(view, faults);
  const nodes = new Map(view.nodes.map((node) => [node.id, node]));
  return ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .map((to) => linkView({ from, to }, nodes.get(from), nodes.get(to), faults)),
  );
}

/** The nodes that have links, in the order of the view. */
export function linkedNodes(
  view: { readonly nodes: readonly NodeView[] },
  faults = activeFaults(view),
): string[] {
  const named = new Set(faults.flatMap(({ at, peer }) => [at, peer]));
  return view.nodes
    .filter(({ id, membership }) => {
      return membership === 'voter' || membership === 'learner' || named.has(id);
    })
    .map(({ id }) => id);
}

function linkView(
  link: LinkDirection,
  sender: NodeView | undefined,
  receiver: NodeView | undefined,
  all: readonly ActiveFault[],
): LinkView {
  const faults = all.filter(({ links }) => links.some((one) => isSameLink(one, link)));
  const connection =
    sender?.liveness === 'live'
      ? sender.status?.connections.find(({ id }) => id === link.to)
      : undefined;
  const state = worst(faults) ?? withoutFaults(sender, receiver, connection?.connected !== false);
  return { ...link, state, faults };
}

function withoutFaults(
  sender: NodeView | undefined,
  receiver: NodeView | undefined,
  isConnected: boolean,
): LinkState {
  if (!runs(sender) || !runs(receiver)) return 'down';
  const isHeard = (node?: NodeView) => node?.liveness === 'live' || node?.isHeardByPeers;
  if (!isHeard(sender) && !isHeard(receiver)) return 'down';
  return isConnected ? 'up' : 'disconnected';
}

/** A node that this page cannot reach may still be reachable for the others. */
const runs = (node: NodeView | undefined): boolean =>
  node?.liveness === 'live' || node?.liveness === 'unreachable';

const bySeverity = ['cut', 'flapping', 'lossy', 'delayed'] as const;
const linkStates = { cut: 'cut', flap: 'flapping', loss: 'lossy', delay: 'delayed' } as const;

function worst(faults: readonly ActiveFault[]): LinkState | null {
  const found = faults.map(({ effect }) =>
    effect.type === 'loss' && effect.chance === 1 ? 'cut' : linkStates[effect.type],
  );
  return bySeverity.find((state) => found.includes(state)) ?? null;
}
