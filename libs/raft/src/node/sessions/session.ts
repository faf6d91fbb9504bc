import { checkOptions } from '../../check-options.js';
import { RaftError } from '../../errors.js';
import type { Caller } from '../../driver/calls/caller.js';
import { maxTimerMs } from '../../driver/clock.js';
import { callOptions } from '../../driver/validate-options.js';
import type { CallOptions, Clock } from '../../driver/options.js';
import type { Proposed } from '../../replica/proposed.js';
import { defaultTtlMs, sessionRules } from '../../replica/sessions/session-rules.js';

/** Options of a new session. */
export interface SessionOptions extends CallOptions {
  /**
   * The session expires when the cluster has received nothing from it for this time, in milliseconds. From
   * 1000 (one second) to one year. Default one hour.
   */
  readonly ttlMs?: number;
  /**
   * A name of up to 255 bytes for `RaftNode.findSession`. Give one only behind a feature, so that every member stores it.
   * @internal
   */
  readonly owner?: string | undefined;
}

/** What another process needs to continue a session. */
export interface SessionPlace {
  readonly id: number;
  /**
   * The sequence number of the next command. To retry the last command after an unknown outcome, pass the
   * number of that command and propose it again. It is applied once, and returns its first result.
   */
  readonly nextSequence: number;
  /** The TTL that the session was opened with. Keep-alives are sent three times in this time. Default one hour. */
  readonly ttlMs?: number;
}

/** The parts of `Caller` that a session uses. */
export type SessionPorts<Result> = Pick<
  Caller<Result>,
  'check' | 'begin' | 'appendOnce' | 'failures'
>;

/**
 * A session whose commands are applied exactly once each (thesis §6.3). Commands are numbered in the order of
 * the calls, and several can be in flight. When a leader is lost, each is sent again with the same number,
 * until it has a result or reaches its deadline. Only one client may use a session at a time, because two
 * would use the same numbers.
 */
export class Session<Result> implements AsyncDisposable {
  readonly id: number;
  private next: number;
  private readonly unanswered = new Set<number>();
  private readonly ttlMs: number;
  /** When the last acknowledged call was sent: the cluster has received something since then. */
  private lastContactAt: number;
  private cancelTimer: (() => void) | null = null;
  private closed = false;

  constructor(
    private readonly caller: SessionPorts<Result>,
    private readonly clock: Clock,
    { id, nextSequence, ttlMs = defaultTtlMs }: SessionPlace,
    private readonly ended: (session: Session<Result>) => void,
  ) {
    this.id = id;
    this.next = nextSequence;
    this.ttlMs = ttlMs;
    this.lastContactAt = clock.now();
    this.setTimer();
  }

  /** The number of the next command. Another process can continue the session with it and the id. */
  get nextSequence(): number {
    return this.next;
  }

  /**
   * Like `RaftNode.propose`, but the command is applied once however often it has to be sent. If the call
   * fails, the command is not sent again. With the outcome `unknown` it may still be applied later.
   * @throws RaftError `session-expired` when the session no longer exists, `session-sequence` when another
   * client has used this number, `overloaded` when this call is 128 ahead of the oldest pending one
   */
  async propose(command: Uint8Array, options: CallOptions = {}): Promise<Proposed<Result>> {
    this.caller.check(command);
    checkOptions('session.propose', options, callOptions);
    const terms = this.caller.begin(options);
    const acknowledgedBelow = this.oldestUnanswered();
    if (this.next - acknowledgedBelow >= sessionRules.maxKeptResults) {
      throw this.caller.failures.tooManyWaiting(`${sessionRules.maxKeptResults} of one session`);
    }
    const { id: session } = this;
    const sequence = this.next++;
    this.unanswered.add(sequence);
    const entry = { type: 'command', session, sequence, acknowledgedBelow, data: command } as const;
    try {
      return await this.noteContact(this.caller.appendOnce(entry, terms));
    } finally {
      this.unanswered.delete(sequence);
    }
  }

  /** Removes the session and its results from the cluster. Calls in flight may fail. */
  async close(options: CallOptions = {}): Promise<void> {
    checkOptions('session.close', options, callOptions);
    this.stop();
    const terms = this.caller.begin(options);
    await this.caller.appendOnce({ type: 'close', session: this.id }, terms);
  }

  /** Closes the session, for `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Stops the keep-alives, so the session expires after its TTL. */
  stop(): void {
    if (this.closed) return;
    this.closed = true;
    this.cancelTimer?.();
    this.ended(this);
  }

  private oldestUnanswered(): number {
    // A set iterates in insertion order, which is the order of the numbers.
    for (const sequence of this.unanswered) return sequence;
    return this.next;
  }

  private async noteContact<T>(answer: Promise<T>): Promise<T> {
    const askedAt = this.clock.now();
    try {
      const value = await answer;
      this.lastContactAt = Math.max(this.lastContactAt, askedAt);
      return value;
    } catch (error) {
      if (error instanceof RaftError && error.code === 'session-expired') this.stop();
      throw error;
    }
  }

  private setTimer(): void {
    const dueMs = this.lastContactAt + this.ttlMs / 3 - this.clock.now();
    const delayMs = Math.min(Math.max(dueMs, minTimerMs), maxTimerMs);
    this.cancelTimer = this.clock.setTimer(delayMs, () => void this.keepAlive());
  }

  /** Ignores failures: the next keep-alive may succeed, and calls report their own errors. */
  private async keepAlive(): Promise<void> {
    if (this.lastContactAt + this.ttlMs / 3 <= this.clock.now()) {
      try {
        const terms = this.caller.begin({ timeoutMs: this.ttlMs / 3 });
        const keepAlive = { type: 'keep-alive', session: this.id } as const;
        await this.noteContact(this.caller.appendOnce(keepAlive, terms));
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
      }
    }
    if (!this.closed) this.setTimer();
  }
}

/** The shortest time between two keep-alives. */
const minTimerMs = 50;
