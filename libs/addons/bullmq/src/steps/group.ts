import { maxTxnOperations } from '@quorate/client/internals';
import { isTurn } from '../layout.js';
import type { Draft } from './draft.js';
import type { Step } from './step.js';
import type { Turns } from './turns.js';

/** The steps that share a transaction. */
export class Group {
  readonly steps: Step[] = [];
  /** The steps that must pause, because another step has the turn for one of their keys. */
  readonly givingWay: Step[] = [];
  /** Whether more than one step is involved. A step that only caused reads counts too. */
  isShared = false;
  /** The keys of the steps that were passed. A later step with one of these keys must not pass them. */
  readonly #passedKeys = new Set<string>();
  #hasPassedAddition = false;

  /** Runs the first steps of the line on the draft, as many as fit one transaction. */
  constructor(
    readonly draft: Draft,
    line: Iterable<Step>,
    private readonly turns: Turns,
  ) {
    for (const step of line) {
      if (step.state === 'sent') continue;
      if (step.state === 'paused' || this.#mustKeepOrder(step)) this.#pass(step);
      else if (!this.#offer(step)) break;
    }
  }

  /** Returns false if the group must end before this step. */
  #offer(step: Step): boolean {
    const [first] = this.steps;
    if (first?.isAlone || this.steps.length === maxTxnOperations) return false;
    if (first && step.purpose !== first.purpose) return false;
    this.isShared = first !== undefined;
    const own = this.draft.forNextStep();
    step.run(own, first);
    if (this.#mustKeepOrder(step)) this.#pass(step);
    else if (own.readsOpenWrite) return false;
    else if (this.turns.mustGiveWay(own)) {
      this.givingWay.push(step);
      this.#pass(step);
    } else if (first && !this.draft.hasRoomFor(own)) return false;
    else {
      this.draft.take(own);
      this.steps.push(step);
    }
    return true;
  }

  /** Calls on one job keep their order, because they share its record. New jobs share no key, but must keep their order too. */
  #mustKeepOrder({ purpose, draft }: Step): boolean {
    if (this.#hasPassedAddition && purpose === 'addition') return true;
    return (
      this.#passedKeys.size > 0 && draft?.keys.some((key) => this.#passedKeys.has(key)) === true
    );
  }

  #pass({ purpose, draft }: Step): void {
    this.#hasPassedAddition ||= purpose === 'addition';
    for (const key of draft?.keys ?? []) if (!isTurn(key)) this.#passedKeys.add(key);
  }
}
