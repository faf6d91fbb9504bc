import type { Moment } from '../protocol.js';
import type { Run } from './run.js';
import { Simulation } from './simulation.js';

/** @param settled see `Timeline` */
export async function createRun(
  { seed, fault, job }: Moment,
  settled?: () => Promise<void>,
): Promise<Run> {
  if (job === null) return new Simulation({ seed, fault }, settled);
  // Most visitors never need the simulator.
  const { SimulatorRun } = await import('./simulator/simulator-run.js');
  return new SimulatorRun(job, settled);
}

/** Brings a run that has begun to a moment. Yields before each action, and at least every `sliceMs`. */
export async function* replay(
  run: Run,
  { actions, until }: Moment,
  sliceMs: number,
): AsyncGenerator<void> {
  const { timeline } = run;
  async function* runTo(time: number) {
    while (timeline.now < time && !run.isOver) {
      await run.runUntil(Math.min(timeline.now + sliceMs, time));
      yield;
    }
  }
  for (const action of actions) {
    yield* runTo(action.at);
    // A refused request is part of the run too.
    if (action.type === 'request') run.answer(action.request).catch(() => undefined);
    else run.intervene(action);
    await run.runUntil(timeline.now);
  }
  yield* runTo(until);
}
