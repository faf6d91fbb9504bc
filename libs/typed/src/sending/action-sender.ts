import type { CallOptions, RaftError } from '@quorate/raft';
import { isScalar, must } from '@quorate/raft/typed-support';
import { type ActionOptions, fencesFeature } from '../action-options.js';
import { encodeCall } from '../calls.js';
import type { Action } from '../definition.js';
import type { TypedMachine } from '../typed-machine.js';
import type { Upgrader } from '../upgrades/upgrader.js';
import { runBatch } from './batch.js';
import type { ChangeSender } from './change-sender.js';
import type { Proposer } from './proposer.js';
import { settle, type Waiting, WaitingCalls } from './waiting-calls.js';

export interface ActionSenderParts {
  readonly machine: TypedMachine;
  readonly proposer: Proposer;
  readonly changes: ChangeSender;
  readonly upgrader: Upgrader;
}

/**
 * Runs the actions of one replica and sends their changes. One batch is in flight at a time, which keeps the order of the
 * calls. If the log refuses it because another replica has changed the state first, its actions run again.
 */
export class ActionSender {
  private readonly waiting = new WaitingCalls();
  private isSending = false;
  /** The latest deadline that a caller has chosen. The calls behind that call must not wait for it. */
  private chosenDeadline = 0;

  constructor(private readonly parts: ActionSenderParts) {}

  get isBusy(): boolean {
    return this.isSending;
  }

  send(
    action: string,
    act: Action,
    given: readonly unknown[],
    options: ActionOptions = {},
  ): Promise<unknown> {
    const { proposer } = this.parts;
    const { key, fence, signal, timeoutMs = proposer.timeoutMs } = options;
    if (fence !== undefined && !proposer.node.features.has(fencesFeature)) {
      return this.awaitFences({ timeoutMs, ...(signal && { signal }) }).then(() =>
        this.send(action, act, given, options),
      );
    }
    const deadline = proposer.clock.now() + timeoutMs;
    if (this.waiting.isEmpty) this.chosenDeadline = 0;
    let waiting: Waiting | undefined;
    const result = new Promise((resolve, reject) => {
      const call = encodeCall(action, given);
      const args = given.every(isScalar) ? given : null;
      waiting = { action, act, call, args, key, fence, deadline, hasRun: false, resolve, reject };
      this.waiting.add(waiting);
      this.sendSoon();
    });
    if (options.timeoutMs !== undefined) {
      this.chosenDeadline = Math.max(this.chosenDeadline, deadline);
    }
    const limitMs =
      options.timeoutMs ?? (deadline < this.chosenDeadline ? 2 * timeoutMs : Infinity);
    if (waiting === undefined || (limitMs === Infinity && signal === undefined)) return result;
    return this.withinLimits(result, waiting, limitMs, signal);
  }

  private async awaitFences(options: CallOptions): Promise<void> {
    const { machine, proposer } = this.parts;
    must(
      machine.shared !== undefined,
      'a state with a fence',
      'on an embedded node, which has the locks',
    );
    await proposer.node.features.require(fencesFeature, options);
  }

  private withinLimits(
    result: Promise<unknown>,
    waiting: Waiting,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<unknown> {
    const { internals } = this.parts.proposer.node;
    const { failures } = internals;
    const terms = () =>
      ({ timeoutMs, outcome: waiting.isInFlight ? 'unknown' : 'not-applied' }) as const;
    const abandon = (error: RaftError) => (waiting.abandoned = error);
    return internals.bounded(result, {
      timeoutMs,
      signal,
      timedOut: () => abandon(failures.deadline(terms())),
      aborted: (reason) => abandon(failures.aborted(terms(), reason)),
    });
  }

  private sendSoon(): void {
    if (this.isSending || this.waiting.isEmpty) return;
    this.isSending = true;
    this.parts.proposer.clock.soon(() => void this.sendBatch());
  }

  private async sendBatch(): Promise<void> {
    const { proposer, changes, upgrader } = this.parts;
    const batch = this.waiting.batch(proposer.timeoutMs);
    try {
      const deadline = latestDeadline(batch);
      await proposer.openSession(deadline);
      await upgrader.prepareForCalls(deadline);
      await changes.awaitTurn(deadline);
      // The state may have changed during the wait.
      if (upgrader.isPrepared()) await this.runAndSend();
    } catch (error) {
      this.fail(batch, error);
    }
    this.isSending = false;
    this.sendSoon();
  }

  /** Also takes the calls that came while this replica waited for its turn. */
  private async runAndSend(): Promise<void> {
    const { machine, proposer, changes } = this.parts;
    const { clock, node } = proposer;
    const { failures } = node.internals;
    const begun = clock.now();
    const { replies, change } = runBatch(this.waiting.batch(proposer.timeoutMs), {
      machine,
      clock,
      failures,
    });
    const runMs = clock.now() - begun;
    const batch = replies.map(([waiting]) => waiting);
    for (const waiting of batch) noteRun(waiting, runMs);
    try {
      const verdict = await changes.send(change, runMs, latestDeadline(batch));
      if (verdict === 'full') for (const waiting of batch) waiting.metFullStore = true;
      if (verdict === true) {
        this.waiting.remove(batch.length);
        for (const [waiting, reply] of replies) settle(waiting, reply);
      } else this.sendAgain(batch);
    } catch (error) {
      this.fail(batch, error);
    }
  }

  private fail(batch: readonly Waiting[], error: unknown): void {
    this.waiting.remove(batch.length);
    for (const waiting of batch) waiting.reject(error);
  }

  private sendAgain(batch: readonly Waiting[]): void {
    const { proposer } = this.parts;
    const now = proposer.clock.now();
    for (const waiting of batch) {
      waiting.isInFlight = false;
      if (waiting.deadline <= now) waiting.reject(proposer.tooLate());
    }
    const again = batch.filter(({ deadline }) => deadline > now);
    this.waiting.remove(batch.length, again);
  }
}

function latestDeadline(calls: readonly Waiting[]): number {
  return calls.reduce((latest, { deadline }) => Math.max(latest, deadline), 0);
}

/** A slow action loses its first run to faster replicas, and wins the second. These two do not count towards its timeout. */
function noteRun(waiting: Waiting, runMs: number): void {
  if (!waiting.hasRun) waiting.deadline += 2 * runMs;
  waiting.hasRun = true;
  waiting.isInFlight = true;
}
