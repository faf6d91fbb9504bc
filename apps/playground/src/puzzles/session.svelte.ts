import { usePlayground } from '../page/context.js';
import type { Playground } from '../page/playground.svelte.js';
import { firstDifference, type Move, type Turn } from './board.js';
import { findPuzzle } from './catalogue.js';
import type { Puzzle } from './puzzle.js';

/** What a visitor has done with a puzzle, besides its moves. It outlasts the page, which an undo opens anew. */
class Session {
  shownHints = $state(0);
  /** Whether the latest move was the visitor's own. */
  isOwnMove = $state(false);
  /** Whether the page was opened anew by Undo, which then keeps the focus. */
  hasUndone = false;
  /** The moves that play by themselves, from the first one. */
  #plan = $state.raw<readonly Move[]>([]);
  /** The run without the rule, while its moves are repeated with the rule. */
  #withoutRule = $state.raw<readonly Turn[] | null>(null);

  constructor(
    readonly puzzle: Puzzle,
    private readonly playground: Playground,
  ) {}

  get turns(): readonly Turn[] {
    return this.playground.board?.turns ?? [];
  }

  /** The first move that has another result with the rule than without it. */
  get decision(): { readonly withRule: Turn; readonly withoutRule: Turn } | null {
    if (this.#withoutRule === null) return null;
    const position = firstDifference(this.turns, this.#withoutRule) ?? -1;
    const [withRule, withoutRule] = [this.turns[position], this.#withoutRule[position]];
    return withRule && withoutRule ? { withRule, withoutRule } : null;
  }

  /** The move that plays next by itself. */
  get plannedMove(): Move | undefined {
    if (this.playground.replaying || this.decision !== null) return undefined;
    return this.#plan[this.turns.length];
  }

  move(move: Move): void {
    this.stop();
    this.isOwnMove = true;
    this.playground.move(move);
  }

  stop(): void {
    this.#plan = [];
    this.#withoutRule = null;
  }

  undo(): void {
    const { attempt, board } = this.playground;
    const moves = board?.turns.map(({ move }) => move) ?? attempt?.moves ?? [];
    if (moves.length === 0) return;
    this.#open(moves.slice(0, -1), attempt?.hasRule ?? false);
    this.hasUndone = true;
  }

  startAgain(): void {
    this.#open([], false);
  }

  leave(): void {
    this.stop();
    this.playground.lesson = '';
  }

  playSolution(): void {
    this.#open([], false);
    this.#plan = this.puzzle.solution;
  }

  replayWithRule(): void {
    const { turns } = this;
    this.#open([], true);
    this.#plan = turns.map(({ move }) => move);
    this.#withoutRule = turns;
  }

  #open(moves: readonly Move[], hasRule: boolean): void {
    this.stop();
    this.isOwnMove = false;
    this.hasUndone = false;
    this.playground.openPuzzle(this.puzzle.id, moves, hasRule);
  }
}

let current: Session | undefined;

// Otherwise a solution that was left with Back would play on at the next visit.
addEventListener('popstate', () => current?.stop());

/** The same session until another puzzle is opened. */
export function useSession(): Session {
  const playground = usePlayground();
  const puzzle = findPuzzle(playground.attempt?.id ?? '');
  if (puzzle === undefined) throw new Error('no puzzle is open');
  if (current?.puzzle.id !== puzzle.id) current = new Session(puzzle, playground);
  return current;
}
