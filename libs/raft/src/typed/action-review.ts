import { itemsOf } from '../values/kinds.js';
import { warnOnce } from '../warn-once.js';
import { type EncodedResult, isObject, resultAnswer } from './calls.js';
import type { Transaction } from './drafts/transaction.js';
import { resemblesNextState, returnsEntries } from './next-state.js';

const largeResultCharacters = 16 * 1024;

/** Encodes and checks the result of one run of an action. */
export class ActionReview {
  private readonly answer: EncodedResult;
  private readonly returnsView: boolean;
  private readonly mayBeNextState: boolean;
  /** The state, if it is empty and the result may be the next one. */
  private readonly emptyState: object | null;

  /** Call this while the transaction runs. @throws UnstorableError */
  constructor(
    private readonly action: string,
    initial: object,
    transaction: Transaction,
    state: object,
    result: unknown,
  ) {
    if (transaction.run?.newObjects?.dictionaries.hasMissedClass) {
      warnOnce(
        `The action ${action} reads constructor of a {} that it has stored, but objects of the state have none. A merge that ` +
          'tests constructor === Object then loses data. Merge first, into {} or plainCopy(object), and store the result.',
      );
    }
    const wasListed = transaction.run?.hasListedRoot === true;
    this.answer = resultAnswer(result);
    this.returnsView = isObject(result) && transaction.baseOf(result) !== result;
    this.mayBeNextState =
      wasListed && !this.returnsView && resemblesNextState(result, state, initial);
    this.emptyState = this.mayBeNextState && itemsOf(state).length === 0 ? state : null;
  }

  /**
   * Returns the encoded result.
   * @param act runs the action again
   * @throws TypeError only if the action has changed nothing, so there is nothing to roll back
   */
  finish(hasChanged: boolean, act: (state: unknown) => unknown): EncodedResult {
    const { action, answer, emptyState } = this;
    if (!hasChanged) {
      if (!this.mayBeNextState || (emptyState && !returnsEntries(emptyState, act))) return answer;
      throw new TypeError(
        'it returns a new state, but a result is not stored. Change the state in place, as in state.n++. To only read or ' +
          'preview the state, use read()',
      );
    }
    if (this.returnsView && String(answer).length > largeResultCharacters) {
      warnOnce(
        `The action ${action} returns a large part of the state, which each call copies into the log. Methods such as set, ` +
          'add and sort return their whole collection. Put the body of the action in braces, and return only what callers need.',
      );
    }
    return answer;
  }
}
