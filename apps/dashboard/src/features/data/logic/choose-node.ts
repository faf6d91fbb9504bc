import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { NodeView } from '../../../history/cluster/node-view.js';

/** The node for requests: the user's choice even if it is down, else the leader, else the running member with the most data. */
export function chooseNode({ nodes }: ClusterView, chosen: string | null): NodeView | undefined {
  const known = nodes.filter(({ url }) => url !== null);
  const applied = ({ status }: NodeView) => status?.appliedIndex ?? 0;
  const running = known
    .filter(({ liveness }) => liveness === 'live')
    .toSorted((a, b) => applied(b) - applied(a));
  return known.find(({ id }) => id === chosen) ?? running.find(({ leads }) => leads) ?? running[0];
}
