import { useActions, useCluster } from '../../../state/context.js';

/** Returns a function that says why a change of a key or prefix is not possible now, or null. Call this while a component is created. */
export function useWhyNot(role: 'writer' | 'operator' = 'writer') {
  const [actions, cluster] = [useActions(), useCluster()];
  return (key?: string): string | null =>
    actions.whyNot(role, { key }) ??
    (cluster.present.leadership.leader === null
      ? 'There is no leader: nothing can be written.'
      : null);
}
