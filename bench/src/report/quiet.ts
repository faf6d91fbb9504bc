import type { Figures } from '../figures.js';
import { pauseSeconds } from '../measures/quiet.js';
import { median } from '../stats.js';
import { table } from './table.js';
import type { Target } from './target.js';

const maxIdleMiB = 95;

export function quietTable({ quiet }: Figures): string {
  if (quiet === undefined) return '';
  return table(
    ['system', `write after a pause of ${pauseSeconds} s: median, longest ms`, 'idle node, MiB'],
    quiet.map(({ system, afterPauseMs, idleBytes }) => [
      system,
      `${median(afterPauseMs).toFixed(2)}, ${Math.max(...afterPauseMs).toFixed(1)}`,
      (idleBytes / 2 ** 20).toFixed(0),
    ]),
  );
}

export function quietTargets({ quiet = [] }: Figures): Target[] {
  return quiet
    .filter(({ system }) => system === 'quorate')
    .map(({ idleBytes }) => ({
      what: 'memory of an idle node',
      target: `at most ${maxIdleMiB} MiB`,
      measured: `${(idleBytes / 2 ** 20).toFixed(1)} MiB`,
      passed: idleBytes <= maxIdleMiB * 2 ** 20,
    }));
}
