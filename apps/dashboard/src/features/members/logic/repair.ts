import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { allVoters } from '../../../history/cluster/configuration.js';
import { emptiedVoters } from '../../../history/cluster/volumes.js';

/** The members whose processes the supervisor does not control. */
export function foreignMembers({ configuration, nodes }: ClusterView): string[] {
  return [...configuration.members, ...configuration.leaving]
    .map(({ id }) => id)
    .filter((id) => !nodes.some((node) => node.id === id && node.process !== null));
}

/** The voters that do not respond, and may still have their data. */
export function votersToStart(view: ClusterView): string[] {
  const emptied = emptiedVoters(view);
  return allVoters(view.configuration).filter(
    (id) =>
      !emptied.includes(id) &&
      !view.nodes.some((node) => node.id === id && node.liveness === 'live'),
  );
}
