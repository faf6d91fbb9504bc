import { allVoters } from './configuration.js';
import type { NodeView } from './node-view.js';
import { isQuorum } from './quorum.js';
import type { Reports } from './topology.js';

/** The cluster whose data a node's volume holds; null for an empty volume, undefined if unknown. */
export function clusterInVolume({
  liveness,
  status,
  process,
}: NodeView): string | null | undefined {
  if (liveness === 'live' && status) return status.clusterId ?? process?.clusterId ?? null;
  return process?.clusterId === undefined ? status?.clusterId : process.clusterId;
}

/** The voters that are known to lack the cluster's data. */
export function emptiedVoters({ nodes, configuration }: Reports): string[] {
  return nodes
    .filter(({ id }) => allVoters(configuration).includes(id))
    .filter((node) => ![undefined, configuration.clusterId].includes(clusterInVolume(node)))
    .map(({ id }) => id);
}

/** Whether no quorum is left, even if every node runs and all links work. @param alsoEmptied for a forecast */
export function isLostPermanently(reports: Reports, alsoEmptied: readonly string[] = []): boolean {
  const { configuration } = reports;
  const emptied = [...emptiedVoters(reports), ...alsoEmptied];
  const holders = allVoters(configuration).filter((id) => !emptied.includes(id));
  return configuration.members.length > 0 && !isQuorum(configuration.electorate, holders);
}
