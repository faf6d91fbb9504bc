import type { Moment } from '../src/protocol.js';
import type { Move } from '../src/puzzles/board.js';
import { findPuzzle } from '../src/puzzles/catalogue.js';
import type { Puzzle } from '../src/puzzles/puzzle.js';

export function momentOf(id: string, moves: readonly Move[], hasRule = false): Moment {
  return { seed: 0, fault: null, job: null, actions: [], until: 0, puzzle: { id, moves, hasRule } };
}

/** Replaces each puzzle that has variants by all of them. */
export function withVariants(puzzles: readonly Puzzle[]): Puzzle[] {
  return puzzles.flatMap(
    (puzzle) =>
      puzzle.variants?.flatMap((_, at) => findPuzzle(`${puzzle.id}.${at}`) ?? []) ?? puzzle,
  );
}
