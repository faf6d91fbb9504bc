import type { Figures } from '../figures.js';
import {
  keysOfStream,
  type WatchRun,
  writesPerSecond,
  writesPerStream,
} from '../measures/watch-scale.js';
import type { Target } from './target.js';

/** For ten times the size. */
const maxTimes = 15;

export function watchScaleTargets({ streams, plan }: Figures): Target[] {
  if (streams === undefined) return [];
  return [
    growth(
      `streams of ${keysOfStream} keys, a burst of ${writesPerStream} writes for each`,
      streams.burst,
    ),
    growth(`resets of ${plan.loadKeys} keys under ${writesPerSecond} writes/s`, streams.resets),
  ];
}

function growth(what: string, [usual, large]: readonly [WatchRun, WatchRun]): Target {
  const times = large.ms / usual.ms;
  return {
    what: `${usual.streams} and ${large.streams} ${what}`,
    target: `at most ${maxTimes} times as long`,
    measured: `${times.toFixed(1)} times: ${usual.ms.toFixed(0)} and ${large.ms.toFixed(0)} ms`,
    passed: times <= maxTimes,
  };
}
