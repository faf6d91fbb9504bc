import { useAccess, useCluster } from '../../state/context.js';

/** Returns a function that says why the page has no messages and entries, or null. Call this while a component is created. */
export function useWhyNoTrace(): () => string | null {
  const [access, cluster] = [useAccess(), useCluster()];
  return () =>
    access.scope && !cluster.recording
      ? 'A scoped token gets no messages, log entries or backups.'
      : null;
}
