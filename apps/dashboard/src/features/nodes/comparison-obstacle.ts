import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { clusterInVolume } from '../../history/cluster/volumes.js';
import { list } from '../../text/phrases.js';

/** Why waiting for a member's hash at this log index is useless; null if no reason is known. */
export function comparisonObstacle(id: string, index: number, view: ClusterView): string | null {
  const node = view.nodes.find((one) => one.id === id);
  if (!node) return null;
  if (clusterInVolume(node) === null) return 'Its volume is empty. It must join again.';
  if (node.liveness === 'paused') return 'It is paused. Resume it.';
  if (node.liveness === 'dead') return 'It is not running. Start it.';
  const { leader, electable } = view.availability;
  const { servers } = view.topology;
  const reaches = servers.find((server) => server.id === id)?.reaches;
  const lost = servers.map((server) => server.id).filter((one) => reaches?.includes(one) === false);
  const isCutOff =
    lost.length > 0 && (leader ? [leader] : electable).every((one) => lost.includes(one));
  return isCutOff && (node.status?.appliedIndex ?? 0) < index
    ? `It is partitioned from ${list(lost)}, so it cannot catch up. Heal the network.`
    : null;
}
