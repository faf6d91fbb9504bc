import { setImmediate } from 'node:timers/promises';
import { QuorateError } from '@quorate/client';
import { maxTxnOperations, onAbort } from '@quorate/client/internals';
import { Committer, type Purpose } from './committer.js';
import { Draft } from './draft.js';
import { attemptUntil, isOutage, type Patience, pause, retryMs } from './patience.js';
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
  readonly patience: Patience;
  readonly startedAt: number;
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
export class Lane {
  readonly #committer: Committer;
  #waiting: Step[] = [];
  /** The first waiting steps, which are in the present transaction. */
  #group: Step[] = [];
  #isRunning = false;
  #committedAt = 0;

  constructor(private readonly store: Store) {
    this.#committer = new Committer(store);
  }

  /** The time limit counts only while the lane commits nothing, so a long line of steps fails none. */
  async run<T>(decide: Decide<T>, purpose: Purpose, patience: Patience): Promise<T> {
    const { signal } = patience;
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
        patience,
        startedAt: performance.now(),
        end: (last) => {
          step.hasEnded = true;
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
        await this.#afterFailure(error);
      }
    }
    this.#isRunning = false;
  }

  async #attempt(first: Step): Promise<boolean> {
    const options = () => attemptUntil(this.#deadlineOf(first));
    if (this.#committer.isInDoubt) return this.#committer.resolveDoubt(options());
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
    const all = new Draft(this.store.cache, this.store.reserve.isLow);
    this.#group = [];
    for (const step of this.#waiting.slice(0, first.isAlone ? 1 : maxTxnOperations)) {
      if (step.hasEnded) continue;
      if (step.purpose !== first.purpose) break;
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
    this.#committedAt = performance.now();
    for (const step of this.#group.splice(0)) step.end(step.outcome);
  }

  async #afterConflict(first: Step): Promise<void> {
    for (const step of this.#group) step.conflicts++;
    if (first.conflicts < 3) return;
    await pause(Math.random() * Math.min(first.conflicts, maxConflictPauseMs));
  }

  async #afterFailure(error: unknown): Promise<void> {
    if (isOutage(error)) {
      for (const step of this.#waiting) {
        if (performance.now() + retryMs >= this.#deadlineOf(step)) this.#fail(step, error);
      }
      this.#waiting.find(({ hasEnded }) => !hasEnded)?.patience.report?.(error);
      await pause(retryMs);
    } else if (this.#committer.isInDoubt) {
      for (const step of this.#waiting) this.#fail(step, error);
    } else if (this.#group.length > 1) {
      // The refusal may be about one step only.
      for (const step of this.#group) step.isAlone = true;
    } else this.#group[0]?.end({ error });
  }

  /** The error may come from a call that did not carry this step, so it gets the step's own outcome. */
  #fail(step: Step, cause: unknown): void {
    if (!(cause instanceof QuorateError)) return step.end({ error: cause });
    const isInDoubt = this.#committer.isInDoubt && this.#group.includes(step);
    step.end({ error: withOutcome(cause, isInDoubt ? 'unknown' : 'not-applied') });
  }

  #deadlineOf({ startedAt, patience }: Step): number {
    return Math.max(startedAt, this.#committedAt) + patience.timeoutMs;
  }
}

export function withOutcome(cause: QuorateError, outcome: QuorateError['outcome']): QuorateError {
  if (cause.outcome === outcome) return cause;
  const { code, retryable, about } = cause;
  const advice =
    outcome === 'unknown'
      ? 'It may have been applied. Check before you repeat it.'
      : 'Nothing was changed. Try again.';
  const message = `The change of the queue has failed with '${code}'. ${advice}`;
  return new QuorateError(code, message, { outcome, retryable, about, cause });
}
