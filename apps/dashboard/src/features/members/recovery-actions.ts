import { action, type Action } from '../../actions/action.js';
import { backend } from '../../api/backend.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { clusterInVolume, isLostPermanently } from '../../history/cluster/volumes.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import { list, verb } from '../../text/phrases.js';
import { foreignMembers } from './logic/repair.js';
import type { Membership } from './membership.svelte.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly membership: Membership;
}

export const recoverId = 'recover';

/** Recover is listed while the quorum is lost, with the reason if it is not the right repair. */
export function recoveryActions({ cluster, membership }: Dependencies): Action[] {
  const { present } = cluster;
  const { verdict, recovery } = present;
  const hasFailed = recovery?.step === 'rebuilding' && recovery.problem !== undefined;
  const isLost = verdict.health === 'quorum-lost' || verdict.health === 'no-quorum-seen';
  if (backend().isSimulated || !(isLost || hasFailed)) return [];
  const isRunning = membership.isRecovering;
  const holders = hasFailed ? [recovery.survivor] : holdersOf(present);
  const source = `${list(holders, 'or')}${verb(holders, '', ', whichever has the newest log')}`;
  return [
    action({
      id: recoverId,
      group: 'member',
      label: 'Recover',
      name: 'Recover the cluster',
      keywords: 'repair lost quorum',
      loses: true,
      confirm: {
        grade: 'typed',
        name: 'Confirm recovery',
        impact:
          `All nodes stop, and a new cluster starts from the data of ${source}. The other members rejoin in their roles, with empty volumes; their old volumes are kept. ` +
          'Acknowledged writes can be lost, and writes that timed out can take effect. All leases end, which releases their locks and deletes their keys. ' +
          'The log index jumps ahead, usually by billions, so that no version or fencing token is used twice.',
        whatIf: null,
        word: 'recover',
      },
      busy: isRunning ? 'Recovering…' : null,
      unavailable: hasFailed || isRunning ? null : whyNoRecovery(present),
      run: () => void membership.recover(),
    }),
  ];
}

function holdersOf({ nodes, configuration }: ClusterView): string[] {
  return nodes
    .filter(
      (node) => node.membership !== 'removed' && clusterInVolume(node) === configuration.clusterId,
    )
    .map(({ id }) => id);
}

/** The supervisor checks the same conditions, on the volumes themselves. */
function whyNoRecovery(view: ClusterView): string | null {
  const [foreign] = foreignMembers(view);
  if (foreign) return `This dashboard does not run ${foreign}, so it cannot compare the logs.`;
  if (view.supervisor !== 'open') return 'The supervisor is not responding.';
  if (!isLostPermanently(view)) {
    return 'A majority still has its data. Start or resume these nodes, and heal their links.';
  }
  return holdersOf(view).length === 0 ? 'No member has data to recover from.' : null;
}
