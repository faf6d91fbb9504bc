import { QuorateError } from '../error.js';
import { KeyCall } from '../keys/key-call.js';
import type { KnowsOutage } from '../routing/call.js';

/**
 * One request for several gets of a key, which all began before it was sent. It has no timeout
 * and no signal, and ends with its last caller, so that the end of one caller affects no other.
 */
export class SharedGet extends KeyCall implements KnowsOutage {
  readonly #callers: KeyCall[] = [];
  #openCallers = 0;

  /** Takes over the turn of a get that waits. */
  constructor(first: KeyCall) {
    super(first.operation, first.query, { timeoutMs: Infinity, signal: undefined });
    this.turn = first.turn;
    this.onEnd = first.onEnd;
    this.queuedFor = first.queuedFor;
    this.add(first);
    this.result.then(
      (found) => this.#callers.forEach((caller) => caller.resolve(found)),
      (error: unknown) => this.#callers.forEach((caller) => caller.rejectAs(error as QuorateError)),
    );
  }

  get outageCause(): QuorateError | null {
    return this.failure ?? this.queuedFor?.outageCause ?? null;
  }

  get delayCause(): string {
    return (this.sentBy ?? this.queuedFor)?.delayCause ?? '';
  }

  add(caller: KeyCall): void {
    this.#callers.push(caller);
    this.#openCallers++;
    caller.queuedFor = this;
    caller.onEnd = this.#callerEnded;
  }

  readonly #callerEnded = (): void => {
    if (--this.#openCallers > 0 || !this.isOpen) return;
    this.rejectAs(new QuorateError('aborted', 'No caller waits for this read.'));
  };
}
