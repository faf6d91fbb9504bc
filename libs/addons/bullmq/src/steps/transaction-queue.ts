import { setImmediate } from 'node:timers/promises';
import { type CallOptions, QuorateError } from '@quorate/client';
import { backoffMs, Deadline, isOutage, pause } from '@quorate/client/internals';
import { isFromProxy, proxyPassesWrites } from '../proxy.js';
import { Committer, type Purpose, type Sent } from './committer.js';
import { Draft } from './draft.js';
import { Group } from './group.js';
import { attemptWithin, backoff, mayRepeat, type RetryPolicy } from './retry-policy.js';
import { type Decide, type Outcome, Step } from './step.js';
import type { Store } from './store.js';
import { Turns } from './turns.js';

const maxSteps = 250_000;
/** The client sends no more requests at a time. */
const maxOpenTransactions = 4;
/** Limits the rounds of loading, because a step may read a new key in each run. The transaction then checks that the unloaded keys are missing. */
const maxLoads = 8;
/** A worker has no time limit, so it reports that it waits after this many lost races for a reserve. */
const maxSilentRaces = 10;
/** One 403 may end an outage, and another may be meant for a different call in the same request of the client. */
const maxTimesForbidden = 3;
// Keeps the real function, because an application's tests may install fake timers later.
const nextTurn = setImmediate;

interface OpenTransaction {
  readonly group: Group;
  readonly sent: Sent;
  /** The error of a transaction in doubt, if a retry would fail too. A proxy may refuse a request whose earlier copy has arrived. */
  refusal?: QuorateError;
}

/**
 * Runs steps in their order: reads, decides, commits on conditions, and repeats after a conflict. Steps that wait at the same time
 * share a transaction. Several transactions are under way, as long as no step reads what an open transaction writes.
 */
export class TransactionQueue {
  readonly #committer: Committer;
  readonly #turns: Turns;
  /** All steps that have not ended, in the order of their calls. */
  readonly #line = new Set<Step>();
  /** The oldest comes first. If it fails, the Committer guarantees that all later ones fail too. */
  readonly #open: OpenTransaction[] = [];
  #isRunning = false;
  #mayHaveWork = false;
  /** The client's time limit, counted from the last commit or conflict. Only conflicts make a step time out before it ends. */
  #sinceAnswer: Deadline | undefined;

  constructor(private readonly store: Store) {
    this.#committer = new Committer(store);
    this.#turns = new Turns(store);
  }

  /** Each commit extends the time limit, so no step times out while the line of steps moves. */
  async run<T>(decide: Decide<T>, purpose: Purpose, retryPolicy: RetryPolicy): Promise<T> {
    retryPolicy.signal?.throwIfAborted();
    if (this.#line.size >= maxSteps) {
      const message = `The queue already has ${maxSteps} open calls. Nothing was changed. Wait for some of them.`;
      throw new QuorateError('overloaded', message, { retryable: true });
    }
    const outcome = await new Promise<Outcome>((resolve) => {
      const step = new Step(decide, purpose, retryPolicy, (last) => {
        this.#line.delete(step);
        this.#turns.end(step);
        resolve(last);
      });
      this.#line.add(step);
      this.#wake();
    });
    if ('error' in outcome) throw outcome.error;
    return outcome.value as T;
  }

  #wake(): void {
    this.#mayHaveWork = true;
    if (!this.#isRunning) void this.#runAll();
  }

  async #runAll(): Promise<void> {
    this.#isRunning = true;
    while (this.#mayHaveWork) {
      // Wait one turn of the event loop, so that the callers of the last transaction can add their next steps.
      await nextTurn();
      this.#mayHaveWork = false;
      while (this.#hasRoomToSend && (await this.#sendNext()));
      const [oldest] = this.#open;
      // Without callers, a doubt can wait for the next step.
      if (oldest === undefined || (oldest.sent.isInDoubt && this.#line.size === 0)) continue;
      await this.#settle(oldest);
      while (this.#open[0]?.sent.hasSucceeded) await this.#settle(this.#open[0]);
      this.#mayHaveWork = true;
    }
    if (this.#line.size === 0) {
      this.#sinceAnswer?.stop();
      this.#sinceAnswer = undefined;
      this.#committer.endAttempts();
    }
    this.#isRunning = false;
  }

  get #hasRoomToSend(): boolean {
    const [oldest] = this.#open;
    if (oldest?.sent.isInDoubt || oldest?.group.steps[0]?.isAlone) return false;
    return this.#open.length < maxOpenTransactions;
  }

  /** Returns whether it has sent a transaction. */
  async #sendNext(): Promise<boolean> {
    for (let loads = 0; ; loads++) {
      const group = this.#nextGroup();
      const { draft, steps } = group;
      const [first] = steps;
      if (first === undefined) return false;
      try {
        if (draft.unknownKeys.size + draft.preparations.size > 0 && loads < maxLoads) {
          await this.#load(draft, this.#optionsFor(first));
          continue;
        }
        const previous = this.#open.at(-1)?.sent;
        if (previous && !this.#committer.mayFollow(previous, draft, first.purpose)) return false;
        const options = this.#optionsFor(first);
        const sent = await this.#committer.send(draft, first.purpose, previous, options);
        for (const step of steps) step.moveTo('sent');
        this.#open.push({ group, sent });
        return true;
      } catch (error) {
        if (mayRepeat(error, this.store.db)) await this.#afterOutage(error);
        else this.#afterRefusal(group, error);
        this.#mayHaveWork = true;
        return false;
      }
    }
  }

  #nextGroup(): Group {
    const { cache, reserves } = this.store;
    const open = this.#open.map(({ group }) => group.draft);
    const group = new Group(new Draft(cache, reserves.isLowFor, open), this.#line, this.#turns);
    for (const step of group.givingWay) this.#pause(step, () => this.#turns.giveWay(step));
    return group;
  }

  async #load({ unknownKeys, preparations }: Draft, options: CallOptions): Promise<void> {
    await Promise.all([
      this.store.cache.load(unknownKeys, options),
      ...[...preparations].map((prepare) => prepare(options)),
    ]);
  }

  async #settle(oldest: OpenTransaction): Promise<void> {
    const { group, sent } = oldest;
    const wasInDoubt = sent.isInDoubt;
    try {
      if (wasInDoubt) await this.#resolveDoubt(oldest);
      else if (await this.#isCommitted(sent)) this.#committed(group);
      else this.#afterConflict(oldest);
    } catch (error) {
      if (!sent.isInDoubt) this.#dropOpen();
      else if (!wasInDoubt && isFromProxy(error, 403)) await this.#afterForbidden(oldest, error);
      if (mayRepeat(error, this.store.db)) await this.#afterOutage(error);
      else if (sent.isInDoubt) oldest.refusal = error as QuorateError;
      else this.#afterRefusal(group, error);
    }
  }

  /** A firewall may forbid the content of one step, which would block all others if it were retried like an outage. */
  async #afterForbidden(oldest: OpenTransaction, error: QuorateError): Promise<void> {
    const othersPass = await proxyPassesWrites(this.store.db, this.#optionsFor());
    const { steps, isShared } = oldest.group;
    for (const step of steps) {
      step.isAlone ||= othersPass;
      step.timesForbidden = othersPass && !isShared ? step.timesForbidden + 1 : 0;
      if (step.timesForbidden < maxTimesForbidden) continue;
      const message = `A proxy at ${error.url ?? 'the node'} rejects this change with 403, but accepts other writes. Nothing was changed. Check the proxy's rules.`;
      oldest.refusal = new QuorateError(error.code, message, { about: 'call', status: 403 });
    }
  }

  #isCommitted(sent: Sent): Promise<boolean> {
    return this.#committer.isCommitted(sent, () => this.#optionsFor());
  }

  #committed({ steps }: Group): void {
    this.#open.shift();
    this.#noteAnswer();
    for (const step of steps) step.end();
  }

  /** A step that has caused a repeated conflict pauses, so that the other steps can commit without it. */
  #afterConflict({ group: { steps }, sent }: OpenTransaction): void {
    this.#dropOpen();
    this.#noteAnswer();
    const lostByStep = steps.map(({ draft }) => draft?.outdatedKeys ?? []);
    // A key may have its former value again.
    const isCauseKnown = lostByStep.some((keys) => keys.length > 0);
    // No step is the cause of a lost race for a reserve. So they stay together, and one win commits them all.
    const staysTogether = !isCauseKnown && sent.reserves.length > 0;
    for (const [i, step] of steps.entries()) {
      const lostKeys = lostByStep[i] ?? [];
      const contested = this.#turns.noteConflict(step, lostKeys);
      if (++step.conflicts === 1 || (isCauseKnown && lostKeys.length === 0)) continue;
      this.#pause(step, async () => {
        if (!staysTogether) await this.#turns.takeOrPause(step, contested);
      });
    }
    const starved = staysTogether && steps.find(({ conflicts }) => conflicts > maxSilentRaces);
    if (starved) starved.retryPolicy.onRetry?.(othersTakeTheReserve());
  }

  #pause(step: Step, wait: () => Promise<void>): void {
    step.moveTo('paused');
    if (step.deadline.leftMs === 0) {
      const message = `Other processes have kept changing the same job or queue for ${step.retryPolicy.timeoutMs} ms. Nothing was changed. Try again.`;
      step.end({ error: new QuorateError('contended', message, { retryable: true }) });
    }
    if (step.state === 'ended') return this.#wake();
    void wait().then(() => {
      step.moveTo('ready');
      this.#wake();
    });
  }

  /** Fails the steps whose time would end before the next attempt. */
  async #afterOutage(error: unknown): Promise<void> {
    const pauseMs = backoffMs(0, backoff);
    for (const step of this.#line) if (this.#leftMs(step) <= pauseMs) fail(step, error);
    const [first] = this.#line;
    first?.retryPolicy.onRetry?.(error);
    await pause(pauseMs, { realTime: true });
  }

  /** Only the step that has caused the error may fail. So the steps of a refused group are tried again, one by one. */
  #afterRefusal({ steps, isShared }: Group, error: unknown): void {
    if (isShared) for (const step of steps) step.isAlone = true;
    else steps[0]?.end({ error });
  }

  /** Finds out whether the oldest transaction was committed. If the cluster refuses that check, only the steps that were sent fail. */
  async #resolveDoubt({ group, refusal }: OpenTransaction): Promise<void> {
    try {
      const chain = this.#open.map(({ sent }) => sent);
      if (await this.#committer.resolveDoubt(chain, this.#optionsFor())) {
        this.#committed(group);
        return;
      }
      if (refusal) this.#afterRefusal(group, withOutcome(refusal, 'not-applied'));
    } catch (error) {
      if (mayRepeat(error, this.store.db)) throw error;
      // Forgetting the doubt is safe, because the next transaction has a condition on the receipt too.
      for (const step of this.#line) if (step.state === 'sent') fail(step, refusal ?? error);
    }
    this.#dropOpen();
  }

  #dropOpen(): void {
    for (const { group } of this.#open.splice(0)) {
      for (const step of group.steps) step.moveTo('ready');
    }
  }

  #noteAnswer(): void {
    this.#sinceAnswer?.stop();
    this.#sinceAnswer = new Deadline(this.store.db.timeoutMs);
  }

  /** @param step by default the step that has waited longest */
  #optionsFor(step = this.#line.values().next().value): CallOptions {
    return attemptWithin(step ? this.#leftMs(step) : this.store.db.timeoutMs);
  }

  #leftMs({ deadline }: Step): number {
    return Math.max(deadline.leftMs, this.#sinceAnswer?.leftMs ?? 0);
  }
}

function othersTakeTheReserve(): QuorateError {
  const message =
    'A job is waiting for space. The store or a limited prefix is full, and faster workers keep using the reserve first. Remove finished jobs with clean.';
  return new QuorateError('quota-exceeded', message);
}

/** The error may come from a call that did not carry this step. So its `outcome` is replaced by what is true for this step. */
function fail(step: Step, cause: unknown): void {
  const outcome = step.state === 'sent' ? 'unknown' : 'not-applied';
  step.end({ error: cause instanceof QuorateError ? withOutcome(cause, outcome) : cause });
}

export function withOutcome(cause: QuorateError, outcome: QuorateError['outcome']): QuorateError {
  if (cause.outcome === outcome) return cause;
  const { code, retryable, about, status, prefix } = cause;
  const advice =
    outcome === 'unknown'
      ? 'It may have been applied. Check before you retry.'
      : `Nothing was changed.${isOutage(cause) ? ' Try again.' : ''}`;
  const message = `The change of the queue has failed with '${code}'. ${advice}`;
  return new QuorateError(code, message, { outcome, retryable, about, status, prefix, cause });
}
