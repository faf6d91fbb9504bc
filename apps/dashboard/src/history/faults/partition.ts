import type { ClusterView } from '../cluster/cluster-view.js';
import { activeFaults } from './active-faults.js';

/**
 * The largest group of a split network, and the other nodes; null if it is not split. A node that is down stays on
 * its side, as far as the faults of the others show it.
 */
export function partitionOf(view: ClusterView): [string[], string[]] | null {
  const [largest = [], ...others] = view.availability.groups;
  const cuts = activeFaults(view).filter(({ effect }) => effect.type === 'cut');
  const isCutOff = (id: string) =>
    largest.every((member) => cuts.some(({ at, peer }) => at === member && peer === id));
  const ids = view.nodes.map(({ id }) => id);
  const separated = ids.filter((id) => others.flat().includes(id) || isCutOff(id));
  if (largest.length === 0 || separated.length === 0) return null;
  return [ids.filter((id) => !separated.includes(id)), separated];
}
