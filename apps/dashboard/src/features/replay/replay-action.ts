import { action, type Action } from '../../actions/action.js';
import type { Failover } from '../../history/timeline/failovers.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Router } from '../../state/router.svelte.js';
import { replayOf } from './logic/steps.js';

export const replayAction = (cluster: Cluster, router: Router, election: Failover): Action =>
  action({
    id: 'time:replay',
    group: 'time',
    name: 'Replay the election',
    run: () => {
      if (router.page !== 'cluster') router.go('cluster');
      cluster.playhead.playSteps(replayOf(cluster.history, election));
      // On a phone, the events are far below the ring.
      window.scrollTo(0, 0);
    },
  });
