import { useAccess, useCluster, useI18n } from '../../state/context.js';

/** Returns a function that says why the page has no messages and entries, or null. Call this while a component is created. */
export function useWhyNoTrace(): () => string | null {
  const [access, cluster, i18n] = [useAccess(), useCluster(), useI18n()];
  return () => (access.limits && !cluster.recording ? i18n.t.shell.token.limited : null);
}
