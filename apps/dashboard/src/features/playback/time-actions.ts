import { backend } from '../../api/backend.js';
import { nextMoment, previousMoment } from './logic/moments.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { Playhead } from '../../state/playhead.svelte.js';
import type { TimeRange } from '../../state/time-range.svelte.js';
import type { Recordings } from './recordings.svelte.js';
import type { Router } from '../../state/router.svelte.js';
import { speeds } from '../../state/playhead.svelte.js';
import { action, type Action } from '../../actions/action.js';
import { elementIds } from '../../actions/element-ids.js';

interface Dependencies {
  readonly cluster: Cluster;
  readonly playhead: Playhead;
  readonly range: TimeRange;
  readonly recordings: Recordings;
  readonly router: Router;
}

/** Actions that move the playhead. None of them changes the cluster. */
export function timeActions(deps: Dependencies): Action[] {
  const { cluster, playhead, range, recordings } = deps;
  const time = (id: string, key: string | null, name: string, run: () => void) =>
    action({ id: `time:${id}`, group: 'time', key, name, run });
  const open = time('open', 'o', 'Open a recording', () =>
    document.getElementById(elementIds.recording)?.click(),
  );
  // A simulation has its own controls for the present.
  if (backend().isSimulated && !cluster.recording) return [open];
  return [
    playhead.playing
      ? time('pause', 'Space', 'Pause playback', () => playhead.pause())
      : time('play', 'Space', 'Play', () => playhead.play()),
    time('back', ',', 'Previous event', () => step(previousMoment, deps)),
    time('step', '.', 'Next event', () => step(nextMoment, deps)),
    time('slower', '[', 'Slower', () => (playhead.speed = beside(playhead.speed, -1))),
    time('faster', ']', 'Faster', () => (playhead.speed = beside(playhead.speed, 1))),
    cluster.recording
      ? time('close', null, 'Back to the live cluster', () => recordings.close())
      : time('live', 'l', 'Back to live', () => {
          range.follow();
          playhead.live();
        }),
    open,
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
  return speeds[speeds.findIndex((one) => one === speed) + step] ?? speed;
}
