import { useAccess, useActions, useCluster } from '../../../state/context.js';

/** Returns a function that says why a change of a key or prefix is not possible now, or null. Call this while a component is created. */
export function useWhyNot(role: 'writer' | 'operator' = 'writer') {
  const [actions, cluster] = [useActions(), useCluster()];
  return (key?: string): string | null =>
    actions.whyNot(role, { key }) ??
    (cluster.present.leadership.leader === null
      ? 'There is no leader: nothing can be written.'
      : null);
}

/** Returns a function that says why the page has no node to read from. Call this while a component is created. */
export function useWhyNoSource() {
  const [access, cluster] = [useAccess(), useCluster()];
  return (): string => {
    if (cluster.recording) return 'A recording has no keys, and no history of keys.';
    return access.isRefused ? 'The nodes need a valid token.' : 'No node is responding.';
  };
}
