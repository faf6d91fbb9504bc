import { action, type Action } from '../../actions/action.js';
import { problemOf } from '../../api/failure.js';
import type { Failover } from '../../history/timeline/failovers.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Router } from '../../state/router.svelte.js';

export function replayAction(cluster: Cluster, router: Router, election: Failover): Action {
  async function start(): Promise<void> {
    // The caption is loaded too, so that it is there for the first step.
    const [{ replayOf }] = await Promise.all([
      import('./logic/steps.js'),
      import('./ReplayCaption.svelte'),
    ]);
    if (router.page !== 'cluster') router.go('cluster');
    cluster.playhead.playSteps(replayOf(cluster.history, election));
    // On a phone, the events are far below the ring.
    window.scrollTo(0, 0);
  }
  const fail = (error: unknown) =>
    cluster.callbacks.notice({ kind: 'failed', problem: problemOf(error, 'read') });
  const run = () => void start().catch(fail);
  return action({ id: 'time:replay', group: 'time', name: 'Replay the election', run });
}
