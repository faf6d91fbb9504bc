import { Deadline, onAbort } from '@quorate/client/internals';
import type { Purpose } from './committer.js';
import type { Draft } from './draft.js';
import type { RetryPolicy } from './retry-policy.js';

/** @param conflicts how often the step's transaction has lost, so that it can drop optional work. Infinity after a proxy's 403. */
export type Decide<T> = (draft: Draft, conflicts: number) => T;

export type Outcome = { readonly value: unknown } | { readonly error: unknown };

/** One call in a TransactionQueue, from its start until its caller has the outcome. */
export class Step {
  /** The draft of the latest run, and its result or error. The caller gets that outcome after the commit. */
  draft: Draft | undefined;
  outcome: Outcome = { value: undefined };
  conflicts = 0;
  /** How often in a row a proxy has forbidden the step's transaction while it passed another write. */
  timesForbidden = 0;
  /** The keys that others had changed at the step's latest conflict. */
  lostKeys: readonly string[] = [];
  /** The keys of the turns that this step has taken. */
  readonly turns: string[] = [];
  /** `sent`: it is in an open transaction. `paused`: it waits after a conflict, and other steps may pass it. */
  state: 'ready' | 'sent' | 'paused' | 'ended' = 'ready';
  /** Whether it needs its own transaction, to find out which step of a group has caused a refusal. */
  isAlone = false;
  deadline: Deadline;
  #hasPaused = false;
  readonly #stopListening: (() => void) | undefined;

  constructor(
    private readonly decide: Decide<unknown>,
    readonly purpose: Purpose,
    readonly retryPolicy: RetryPolicy,
    private readonly onEnd: (outcome: Outcome) => void,
  ) {
    const { timeoutMs, signal } = retryPolicy;
    this.deadline = new Deadline(timeoutMs);
    this.#stopListening = signal && onAbort(signal, () => this.end({ error: signal.reason }));
  }

  /** @param first the first step of the transaction. The optional work of new steps must not make it lose again and again. */
  run(draft: Draft, first: Step = this): void {
    const conflicts = Math.max(this.conflicts, first.conflicts);
    this.draft = draft;
    try {
      this.outcome = { value: this.decide(draft, this.timesForbidden > 0 ? Infinity : conflicts) };
    } catch (error) {
      this.outcome = { error };
      draft.dropChanges();
    }
  }

  /** The first pause starts the time limit again, because the wait in a long line says nothing about conflicts. */
  moveTo(state: 'ready' | 'sent' | 'paused'): void {
    if (this.state === 'ended') return;
    this.state = state;
    if (state !== 'paused' || this.#hasPaused) return;
    this.#hasPaused = true;
    this.deadline.stop();
    this.deadline = new Deadline(this.retryPolicy.timeoutMs);
  }

  end(outcome = this.outcome): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.deadline.stop();
    this.#stopListening?.();
    this.onEnd(outcome);
  }
}
