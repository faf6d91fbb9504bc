import { setImmediate } from 'node:timers/promises';
import { type CallOptions, QuorateError } from '@quorate/client';
import { backoffMs, Deadline, maxTxnOperations, onAbort, pause } from '@quorate/client/internals';
import { Committer, type Purpose } from './committer.js';
import { Draft } from './draft.js';
import { attemptWithin, backoff, mayRepeat, type RetryPolicy } from './retry-policy.js';
import type { Store } from './store.js';

const maxSteps = 250_000;
const maxConflictPauseMs = 50;
/** Limits the rounds of loading, because a step may read a new key in each run. The transaction then checks that the unloaded keys are missing. */
const maxLoads = 8;
// Keeps the real function, because an application's tests may install fake timers later.
const nextTurn = setImmediate;

/** @param conflicts how many transactions with this step have failed */
export type Decide<T> = (draft: Draft, conflicts: number) => T;

interface Step {
  readonly decide: Decide<unknown>;
  readonly purpose: Purpose;
  readonly retryPolicy: RetryPolicy;
  readonly deadline: Deadline;
  readonly end: (outcome: Outcome) => void;
  /** The result or error of the step's latest run. The caller gets it after the commit. */
  outcome: Outcome;
  conflicts: number;
  isAlone: boolean;
  hasEnded: boolean;
}

type Outcome = { readonly value: unknown } | { readonly error: unknown };

/**
 * Runs steps in their order: reads, decides, commits on conditions, and repeats after a conflict. One transaction is under way at
 * a time, and the steps that wait meanwhile share the next.
 */
export class TransactionQueue {
  readonly #committer: Committer;
  #waiting: Step[] = [];
  /** The first waiting steps, which are in the present transaction. */
  #group: Step[] = [];
  #isRunning = false;
  /** Whether the last attempt involved more than one step. A step that only caused reads counts too. */
  #isShared = false;
  /** The error of the transaction in doubt, if a retry would fail too. A proxy may refuse a request whose earlier copy has arrived. */
  #doubtedRefusal: QuorateError | undefined;
  /** The client's time limit, counted from the last commit. No step times out before it ends. */
  #sinceCommit: Deadline | undefined;

  constructor(private readonly store: Store) {
    this.#committer = new Committer(store);
  }

  /** Each commit extends the time limit, so no step times out while the line of steps moves. */
  async run<T>(decide: Decide<T>, purpose: Purpose, retryPolicy: RetryPolicy): Promise<T> {
    const { signal } = retryPolicy;
    signal?.throwIfAborted();
    if (this.#waiting.length >= maxSteps) {
      const message = `The queue already has ${maxSteps} open calls. Nothing was changed. Wait for some of them.`;
      throw new QuorateError('overloaded', message, { retryable: true });
    }
    const outcome = await new Promise<Outcome>((resolve) => {
      const stopListening = signal && onAbort(signal, () => step.end({ error: signal.reason }));
      const step: Step = {
        decide,
        purpose,
        retryPolicy,
        deadline: new Deadline(retryPolicy.timeoutMs),
        end: (last) => {
          step.hasEnded = true;
          step.deadline.stop();
          stopListening?.();
          resolve(last);
        },
        outcome: { value: undefined },
        conflicts: 0,
        isAlone: false,
        hasEnded: false,
      };
      this.#waiting.push(step);
      if (!this.#isRunning) void this.#runAll();
    });
    if ('error' in outcome) throw outcome.error;
    return outcome.value as T;
  }

  async #runAll(): Promise<void> {
    this.#isRunning = true;
    for (;;) {
      // Wait one turn of the event loop, so that the callers of the last transaction can add their next steps.
      await nextTurn();
      const start = this.#waiting.findIndex(({ hasEnded }) => !hasEnded);
      this.#waiting.splice(0, start === -1 ? Infinity : start);
      const [first] = this.#waiting;
      if (first === undefined) break;
      try {
        if (await this.#attempt(first)) this.#committed();
        else await this.#afterConflict(first);
      } catch (error) {
        if (mayRepeat(error)) await this.#afterOutage(error);
        else if (this.#committer.isInDoubt) this.#doubtedRefusal = error as QuorateError;
        else this.#afterRefusal(error);
      }
    }
    this.#sinceCommit?.stop();
    this.#sinceCommit = undefined;
    this.#isRunning = false;
  }

  async #attempt(first: Step): Promise<boolean> {
    const options = () => attemptWithin(this.#leftMs(first));
    if (this.#committer.isInDoubt) return this.#resolveDoubt(options());
    for (let loads = 0; ; loads++) {
      const draft = this.#decide(first);
      if (draft.unknownKeys.size + draft.preparations.size === 0 || loads === maxLoads) {
        return this.#committer.commit(draft, first.purpose, options());
      }
      await Promise.all([
        this.store.cache.load(draft.unknownKeys, options()),
        ...[...draft.preparations].map((prepare) => prepare(options())),
      ]);
    }
  }

  /** Runs as many waiting steps as fit one transaction, and returns their combined draft. */
  #decide(first: Step): Draft {
    const all = new Draft(this.store.cache, this.store.reserves.isLowFor);
    this.#group = [];
    this.#isShared = false;
    for (const step of this.#waiting.slice(0, first.isAlone ? 1 : maxTxnOperations)) {
      if (step.hasEnded) continue;
      if (step.purpose !== first.purpose) break;
      this.#isShared = step !== first;
      const own = all.forNextStep();
      try {
        step.outcome = { value: step.decide(own, step.conflicts) };
      } catch (error) {
        step.outcome = { error };
        own.dropChanges();
      }
      if (step !== first && !all.hasRoomFor(own)) break;
      all.take(own);
      this.#group.push(step);
    }
    return all;
  }

  #committed(): void {
    this.#sinceCommit?.stop();
    this.#sinceCommit = new Deadline(this.store.db.timeoutMs);
    for (const step of this.#group.splice(0)) step.end(step.outcome);
  }

  async #afterConflict(first: Step): Promise<void> {
    for (const step of this.#group) step.conflicts++;
    if (first.conflicts < 3) return;
    await pause(Math.random() * Math.min(first.conflicts, maxConflictPauseMs), { realTime: true });
  }

  /** Fails the steps whose time would end before the next attempt. */
  async #afterOutage(error: unknown): Promise<void> {
    const pauseMs = backoffMs(0, backoff);
    for (const step of this.#waiting) if (this.#leftMs(step) <= pauseMs) this.#fail(step, error);
    this.#waiting.find(({ hasEnded }) => !hasEnded)?.retryPolicy.onRetry?.(error);
    await pause(pauseMs, { realTime: true });
  }

  /** Only the step that has caused the error may fail. So the steps of a refused group are tried again, one by one. */
  #afterRefusal(error: unknown): void {
    if (this.#isShared) for (const step of this.#group) step.isAlone = true;
    else this.#group[0]?.end({ error });
  }

  /** Finds out whether the transaction in doubt was committed. If the cluster refuses that check, only the transaction's steps fail. */
  async #resolveDoubt(options: CallOptions): Promise<boolean> {
    const refusal = this.#doubtedRefusal;
    let isCommitted = false;
    try {
      isCommitted = await this.#committer.resolveDoubt(options);
      if (!isCommitted && refusal) this.#afterRefusal(withOutcome(refusal, 'not-applied'));
    } catch (error) {
      if (mayRepeat(error)) throw error;
      for (const step of this.#group) this.#fail(step, refusal ?? error);
      this.#committer.forgetDoubt();
    }
    this.#doubtedRefusal = undefined;
    return isCommitted;
  }

  /** The error may come from a call that did not carry this step. So its `outcome` is replaced by what is true for this step. */
  #fail(step: Step, cause: unknown): void {
    if (!(cause instanceof QuorateError)) return step.end({ error: cause });
    const isInDoubt = this.#committer.isInDoubt && this.#group.includes(step);
    step.end({ error: withOutcome(cause, isInDoubt ? 'unknown' : 'not-applied') });
  }

  #leftMs({ deadline }: Step): number {
    return Math.max(deadline.leftMs, this.#sinceCommit?.leftMs ?? 0);
  }
}

export function withOutcome(cause: QuorateError, outcome: QuorateError['outcome']): QuorateError {
  if (cause.outcome === outcome) return cause;
  const { code, retryable, about, status, prefix } = cause;
  const advice =
    outcome === 'unknown'
      ? 'It may have been applied. Check before you repeat it.'
      : `Nothing was changed.${mayRepeat(cause) ? ' Try again.' : ''}`;
  const message = `The change of the queue has failed with '${code}'. ${advice}`;
  return new QuorateError(code, message, { outcome, retryable, about, status, prefix, cause });
}
