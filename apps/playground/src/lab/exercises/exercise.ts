import type { Decision } from '../checker/decisions.js';

/** What each field holds, by its name. */
type Fields = Readonly<Record<string, string>>;

/** In all texts, `*name*` is shown in bold. */
export interface Exercise {
  /** Addresses, links and the browser's storage hold it, so it must not change. */
  readonly id: Decision | 'all';
  readonly title: string;
  /** Three sentences. */
  readonly question: string;
  /** The id of the lesson that shows the rule. */
  readonly lesson: string;
  readonly hints: readonly [string, string];
}

/** An exercise that asks for one function. */
export interface Rule extends Exercise {
  readonly id: Decision;
  /** The function's arguments in their order, by the names that `start` gives them. */
  readonly parameters: Readonly<Record<string, Fields>>;
  readonly result: string;
  /** Plausible, and wrong. */
  readonly start: string;
  readonly answer: string;
  /** Where libs/raft/src/core has the same rule. The build fails if the file lacks this function. */
  readonly source: { readonly file: string; readonly name: string };
}

/** The fields that several functions get. */
export const common = {
  currentTerm: 'The latest term that this node has seen.',
  votedFor: 'The node that got its vote in currentTerm, such as "n2", or null.',
  log: 'Its entries, each { index, term }. log[i] has index i, and log[0] is a placeholder with term 0.',
  commitIndex: 'The highest index that it knows to be committed.',
};
