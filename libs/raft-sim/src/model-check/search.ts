import type { Bound } from './bounds.js';
import { type Goal, goals } from './goals.js';
import { copyOf, type Model, type State } from './model.js';
import type { Step } from './node-states.js';
import { StateTable } from './state-table.js';

/** Ways to visit fewer states. None of them hides a state of the nodes, apart from the nodes' names. */
export interface Reductions {
  /** A state with fewer messages than an otherwise equal one is not expanded. */
  readonly covering: boolean;
  /** A delivery that only causes a response happens immediately, and is no step of its own. */
  readonly responses: boolean;
  /** Of the nodes that have taken no step, only the first may take one. */
  readonly symmetry: boolean;
}

export const allReductions: Reductions = { covering: true, responses: true, symmetry: true };

export type Result = { readonly states: number; readonly depth: number } & (
  | { readonly end: 'complete'; readonly unreached: readonly Goal[] }
  | { readonly end: 'limit' }
  /** @param path leaves out the deliveries that only cause a response */
  | { readonly end: 'violation'; readonly path: readonly Step[] }
);

/** Visits the states of a model breadth-first, so the path to a violation has the fewest steps. */
export function search(
  model: Model<Bound>,
  reductions = allReductions,
  visit?: (state: State) => void,
): Result {
  const { maxStates, reaches, start, changes, learner } = model.scope;
  const isSymmetric = reductions.symmetry && !start && !changes && !learner;
  const table = new StateTable(model, maxStates, reductions.covering);
  let unreached = reaches;
  let depth = 0;
  let nextLevel = 2;
  const add = (state: State, parent: number, step: Step | null) => {
    if (reductions.responses) model.respond(state);
    // A state of a deeper level replaces none of this level, because that would lengthen the paths.
    table.add(state, parent, step, nextLevel);
    visit?.(state);
    if (step === null || unreached.length === 0) return;
    unreached = unreached.filter((goal) => !goals[goal](step, model.scope));
  };

  add(copyOf(model.start), 0, null);
  for (let row = 1; row <= table.size; row++) {
    if (row === nextLevel) [depth, nextLevel] = [depth + 1, table.size + 1];
    const state = table.stateAt(row);
    if (state === null) continue;
    const firstUnused = state.nodes.find(({ path }) => path.length === 0);
    for (const node of state.nodes) {
      if (isSymmetric && node.path.length === 0 && node !== firstUnused) continue;
      for (const step of model.stepsOf(state, node.at, !reductions.responses)) {
        const next = copyOf(state);
        model.take(next, step);
        if (table.covers(next)) continue;
        const states = table.size;
        if (model.check(next) !== null) {
          return { end: 'violation', path: [...table.pathTo(row), step], states, depth: depth + 1 };
        }
        if (states === maxStates) return { end: 'limit', states, depth };
        add(next, row, step);
      }
    }
  }
  return { end: 'complete', unreached, states: table.size, depth };
}
