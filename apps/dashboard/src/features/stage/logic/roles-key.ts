import type { ClusterView } from '../../../history/cluster/cluster-view.js';

/** A string that changes when a node's role, term or state changes. The Stage then redraws at once. */
export function rolesKey({ nodes }: ClusterView): string {
  return nodes
    .map(
      ({ id, liveness, status }) => `${id} ${liveness} ${status?.role ?? ''} ${status?.term ?? ''}`,
    )
    .join(', ');
}
