import { createRun, replay } from '../src/cluster/replay.js';
import type { Run } from '../src/cluster/run.js';
import { simulateGlobals } from '../src/cluster/simulated-globals.js';
import type { Moment } from '../src/protocol.js';

/**
 * Replays a run as the worker does, on simulated global clocks.
 * @param look called after each slice of time
 */
export async function replayed(
  moment: Moment,
  sliceMs = 50,
  look?: (run: Run, now: number) => void,
): Promise<Run> {
  const run = await createRun(moment);
  const restoreGlobals = simulateGlobals(run);
  try {
    await run.begin();
    for await (const now of replay(run, moment, sliceMs)) look?.(run, now);
    return run;
  } finally {
    restoreGlobals();
  }
}
