import { setImmediate } from 'node:timers/promises';
import { type CallOptions, QuorateError } from '@quorate/client';
import { backoffMs, Deadline, maxTxnOperations, onAbort, pause } from '@quorate/client/internals';
import { Committer, type Purpose } from './committer.js';
import { Draft } from './draft.js';
import { attemptWithin, backoff, mayRepeat, type RetryPolicy } from './retry-policy.js';
import type { Store } from './store.js';

const maxSteps = 250_000;
const maxConflictPauseMs = 50;
/** A step may name a new key in each run, such as one with the time. The conditions then check that the unknown keys are missing. */
const maxLoads = 8;
// Fake timers replace the function later.
const nextTurn = setImmediate;

/** @param conflicts how many transactions with this step have failed */
export type Decide<T> = (draft: Draft, conflicts: number) => T;

interface Step {
  readonly decide: Decide<unknown>;
  readonly purpose: Purpose;
  readonly retryPolicy: RetryPolicy;
  readonly deadline: Deadline;
  readonly end: (outcome: Outcome) => void;
  /** Of the last decision. The caller gets it after the commit. */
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
  /** Whether other steps than the first had a part in the last attempt, also only with their reads. */
  #isShared = false;
  /** The error of the doubted transaction, if a repetition would fail too. A proxy may refuse a request whose earlier copy has arrived. */
  #doubtedRefusal: QuorateError | undefined;
  /** The client's time limit, which each commit starts again. */
  #sinceCommit: Deadline | undefined;

  constructor(private readonly store: Store) {
    this.#committer = new Committer(store);
  }

  /** The time limit counts only while the lane commits nothing, so a long line of steps fails none. */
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
      // The callers of the last transaction get the time to make their next calls.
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

  /** Makes a group of as many steps as fit. */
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

  /** Returns whether the doubted group was committed. If the cluster refuses to tell, only that group fails. */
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

  /** The error may come from a call that did not carry this step, so it gets the step's own outcome. */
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
