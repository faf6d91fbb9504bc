import { action, type Action } from '../../actions/action.js';
import { elementIds } from '../../actions/element-ids.js';
import type { SimulatedClock } from '../../embedding.js';
import { failoverOf } from '../../history/timeline/failovers.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import { type Playhead, speeds } from '../../state/playhead.svelte.js';
import type { Router } from '../../state/router.svelte.js';
import type { TimeRange } from '../../state/time-range.svelte.js';
import { replayAction } from '../replay/replay-action.js';
import { nextMoment, previousMoment } from './logic/moments.js';
import type { Recordings } from './recordings.svelte.js';

interface Dependencies {
  readonly clock: SimulatedClock | undefined;
  readonly cluster: Cluster;
  readonly playhead: Playhead;
  readonly range: TimeRange;
  readonly recordings: Recordings;
  readonly router: Router;
}

/** Actions that move time or open a recording. None of them changes a real cluster. */
export function timeActions(deps: Dependencies): Action[] {
  const { clock, cluster, playhead, router } = deps;
  const failover = failoverOf(cluster.history, cluster.view);
  return [
    ...(failover ? [replayAction(cluster, router, failover)] : []),
    ...(clock && playhead.isLive ? clockActions(clock) : playheadActions(deps)),
    time('lanes', 'g t', 'Open or close the timeline', () =>
      router.set({ lanes: router.params.lanes === undefined ? 'open' : null }),
    ),
    time('save', null, 'Save a recording', () => router.set({ lanes: 'save' })),
    time('open', 'o', 'Open a recording', () =>
      document.getElementById(elementIds.recording)?.click(),
    ),
  ];
}

const time = (id: string, key: string | null, name: string, run: () => void) =>
  action({ id: `time:${id}`, group: 'time', key, name, run });

/** In the present of a simulation, the same keys move the time of the cluster itself. */
function clockActions(clock: SimulatedClock): Action[] {
  const unavailable = clock.replaying ? 'The run is being replayed.' : null;
  return [
    clock.isPaused
      ? time('play', 'Space', 'Run', () => clock.setSpeed(clock.speed))
      : time('pause', 'Space', 'Stop time', () => clock.setSpeed(0)),
    time('step', '.', 'Step', () => clock.step()),
  ].map((one) => ({ ...one, unavailable }));
}

function playheadActions(deps: Dependencies): Action[] {
  const { cluster, playhead, range, recordings } = deps;
  return [
    time('back', ',', 'Previous event', () => step(previousMoment, deps)),
    playhead.playing
      ? time('pause', 'Space', 'Pause playback', () => playhead.pause())
      : time('play', 'Space', 'Play', () => playhead.play()),
    time('step', '.', 'Next event', () => step(nextMoment, deps)),
    time('slower', '[', 'Slower', () => (playhead.speed = beside(playhead.speed, -1))),
    time('faster', ']', 'Faster', () => (playhead.speed = beside(playhead.speed, 1))),
    cluster.recording
      ? time('close', null, 'Back to the live cluster', () => recordings.close())
      : time('live', 'l', 'Back to live', () => range.showPresent()),
  ];
}

/** On the Cluster page, a step also stops at each message. */
function step(find: typeof nextMoment, { cluster, playhead, router }: Dependencies): void {
  playhead.pause();
  const t = find(cluster.history, playhead.time, router.page === 'cluster');
  if (t !== null) playhead.seek(t);
}

/** The next speed, if there is one. */
function beside(speed: number, step: -1 | 1): number {
  return speeds[speeds.indexOf(speed) + step] ?? speed;
}
