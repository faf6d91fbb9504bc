import type { LogIndex, Term } from '../core/entry.js';

/** A committed and applied command. */
export interface Proposed<Result> {
  readonly index: LogIndex;
  readonly term: Term;
  readonly result: Result;
}
