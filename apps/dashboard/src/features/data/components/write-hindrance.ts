import type { Actions } from '../../../actions/actions.svelte.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { Catalogue } from '../../../i18n/catalogue.js';

/** Why nothing can be written now; null when it can. */
export function writeHindrance(
  actions: Actions,
  present: ClusterView,
  t: Catalogue,
): string | null {
  return present.leadership.leader === null ? t.data.noLeaderWrites : actions.whyNot('writer');
}
