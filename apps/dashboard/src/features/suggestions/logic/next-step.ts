import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { emptiedVoters } from '../../../history/cluster/volumes.js';
import type { History } from '../../../history/history.js';
import { failoverOf } from '../../../history/timeline/failovers.js';
import { memberChanges } from '../../../history/timeline/memberships.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { effectsOf } from '../../../history/store-effects.js';

/** What a visitor of a local cluster can try next; null if nothing fits. Steps may be done in any order. */
export function nextStep(history: History, view: ClusterView, hasReplayed: boolean): string | null {
  const { knownLeaders, processEvents, memberships } = timelineOf(history);
  const { leader } = view.leadership;
  const leaderAt = (t: number) => knownLeaders.findLast((known) => known.t <= t)?.leader;
  const hasKilled = processEvents.some(
    ({ what, node, t }) => what === 'killed' && leaderAt(t) === node,
  );
  if (leader && hasKilled && !hasReplayed && failoverOf(history, view)) {
    return `replay the election to see how ${leader} won.`;
  }
  const down = view.nodes.find((node) => node.liveness === 'dead' && node.membership === 'voter');
  // An empty node catches up only under a leader.
  if (!leader && emptiedVoters(view).length > 0) return null;
  if (down) return `start ${down.id} again, and watch its log catch up.`;
  // With another fault, a kill could end the quorum.
  if (view.verdict.health !== 'healthy') return null;
  const hasWritten = view.nodes.some(
    ({ id, status }) => !!status?.keys || effectsOf(history.of(id), -Infinity, view.at).length > 0,
  );
  if (!hasKilled && !hasWritten) return 'write a key, and watch it reach every log.';
  const canStartAgain = view.nodes.some(({ id, process }) => id === leader && process !== null);
  if (!hasKilled && view.verdict.tolerance && canStartAgain) {
    return `kill the leader ${leader}, and see who takes over.`;
  }
  const [first, last] = [memberships[0], memberships.at(-1)];
  const hasJoined = first && last && memberChanges(first, last).added.length > 0;
  return hasJoined ? null : 'join a node, and watch it become a voter.';
}
