import type { Moment } from '../protocol.js';
import type { Attempt } from '../puzzles/board.js';
import type { Run } from './run.js';
import { Simulation } from './simulation.js';

/** @param settled see `Timeline` */
export async function createRun(moment: Moment, settled?: () => Promise<void>): Promise<Run> {
  const { seed, fault, job, script, puzzle: attempt, lab } = moment;
  if (lab !== undefined) {
    const { LabSimulation } = await import('../lab/board/lab-simulation.js');
    return new LabSimulation(lab, settled);
  }
  if (attempt !== undefined) {
    const { findPuzzle } = await import('../puzzles/catalogue.js');
    const { PuzzleSimulation } = await import('../puzzles/puzzle-simulation.js');
    const puzzle = findPuzzle(attempt.id);
    if (puzzle !== undefined) return new PuzzleSimulation(puzzle, attempt.hasRule, settled);
  }
  if (script !== undefined) {
    const { findLesson } = await import('../lessons/catalogue.js');
    const { ScriptedSimulation } = await import('../scripts/scripted-simulation.js');
    const lesson = findLesson(script);
    if (lesson !== undefined) return new ScriptedSimulation(lesson, settled);
  }
  if (job === null) return new Simulation({ seed, fault }, settled);
  // Most visitors never need the simulator.
  const { SimulatorRun } = await import('./simulator-run.js');
  return new SimulatorRun(job, settled);
}

type Destination = Pick<Moment, 'actions' | 'until' | 'step'> & {
  readonly puzzle?: Pick<Attempt, 'moves'>;
};

/**
 * Brings a run that has begun to a moment. Yields the time before each action, and at least every
 * `sliceMs`.
 * @param onAction called after each action and its immediate results
 */
export async function* replay(
  run: Run,
  { actions, until, step, puzzle }: Destination,
  sliceMs: number,
  onAction?: () => void,
): AsyncGenerator<number> {
  const { timeline } = run;
  async function* runTo(time: number) {
    while (timeline.now < time && !run.isOver) {
      await run.runUntil(Math.min(timeline.now + sliceMs, time));
      yield timeline.now;
    }
  }
  if (run.play) {
    yield* run.play(puzzle?.moves ?? []);
    return;
  }
  for (const action of actions) {
    yield* runTo(action.at);
    if (action.type === 'request') {
      await run.prepare?.(action.request);
      // A refused request is part of the run too.
      run.answer(action.request).catch(() => undefined);
    } else run.intervene(action);
    await run.runUntil(timeline.now);
    onAction?.();
  }
  yield* runTo(until);
  while (step !== undefined && isBeforeStop(run, step)) {
    await run.runUntil(timeline.now + sliceMs);
    yield timeline.now;
  }
}

function isBeforeStop({ progress }: Run, step: number): boolean {
  if (progress === undefined || progress.state === 'left') return false;
  return progress.step < step || progress.state === 'playing';
}
