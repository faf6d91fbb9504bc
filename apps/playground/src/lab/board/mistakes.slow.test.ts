import { describe, expect, test } from 'vitest';
import { check } from '../checker/check.js';
import { replay } from '../checker/replay.js';
import { maxMovesOf, mistakes } from '../checker/test/answers.js';
import { onBoard } from '../../../test/lab-runs.js';
import { endingOf } from './damage.js';
import type { LabSimulation } from './lab-simulation.js';

function nodesOf(board: LabSimulation) {
  return board.machines.map(({ id }) => {
    const status = board.status(id);
    if (status === undefined) return null;
    const { role, term, votedFor, commitIndex } = status;
    return { role, term, votedFor, commitIndex, log: board.log(id).map((entry) => entry.term) };
  });
}

describe.each(mistakes.filter(({ verdict }) => verdict !== 'differs'))('$name', (mistake) => {
  test('has a short run that ends on the board as on bare cores', async () => {
    const verdict = check(mistake.answers);
    if (!('run' in verdict)) return expect.fail(`the verdict is ${verdict.type}`);
    const board = await onBoard(verdict.run);
    const { playback, count, calls } = board.board;
    expect(count).toBe(verdict.run.moves.length);
    expect(count).toBeLessThanOrEqual(maxMovesOf(mistake.name));
    expect(nodesOf(board)).toEqual(replay(verdict.run)?.nodes);
    if (typeof playback !== 'object') return expect.fail(`the run is ${playback}`);
    expect(playback.steps.map(({ story }) => story).join(' ')).not.toMatch(/because|newer|needs/);
    if (verdict.type === 'error') return;

    expect(playback.damage).toEqual(verdict.damage);
    const harmful = playback.steps.flatMap((step) => step.calls).filter((call) => call.isHarmful);
    expect(harmful.map(({ differs }) => differs)).toEqual([true]);
    // The simulation has safety checks of its own.
    if (verdict.type === 'unsafe') expect(board.violations).not.toEqual([]);
    if (verdict.damage.type !== 'lost-write') return;
    const { value, state } = calls[verdict.damage.entry.write ?? -1] ?? {};
    expect(state).toBe('confirmed');
    expect(endingOf(verdict.damage, []).title).toBe(`The acknowledged write “${value}” is lost`);
  });
});
