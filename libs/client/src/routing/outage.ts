import type { QuorateError } from '../error.js';
import type { Call } from './call.js';
import type { Nodes, Target } from './nodes.js';

/** Several elections fit into this time, so a failover is never slowed down. */
const longMs = 6000;
/** The mean time between two requests to a node in a long outage. */
const roundMs = 1000;
/** An outage is forgotten when no call has met it for this time. */
const forgetMs = 5000;
const checkMs = 50;

interface Waiter {
  readonly calls: readonly Call[];
  readonly target: Target;
  readonly resume: () => void;
}

/**
 * Limits the requests of the whole client when no attempt has succeeded for a long time. Attempts then wait in line. In
 * each round, every node is asked for its status; in every second one, the first in line goes to its node instead.
 * A success or a new leader ends the outage, and all continue.
 */
export class Outage {
  #since: number | null = null;
  #metAt = -Infinity;
  #failure: QuorateError | null = null;
  /** The leaders that were reported in the last round; null before the first. */
  #leaders: readonly string[] | null = null;
  #hadAttempt = false;
  #nextRoundAt = -Infinity;
  #waiters: Waiter[] = [];
  #isChecking = false;

  constructor(private readonly nodes: Nodes) {}

  get isLong(): boolean {
    if (this.#since === null) return false;
    const now = performance.now();
    return now - this.#since >= longMs && now - this.#metAt < forgetMs;
  }

  get cause(): QuorateError | null {
    return performance.now() - this.#metAt < forgetMs ? this.#failure : null;
  }

  /** An attempt has failed for a reason that may pass, or it is late. */
  met(failure: QuorateError | null): void {
    const now = performance.now();
    if (now - this.#metAt >= forgetMs) this.end();
    this.#since ??= now;
    this.#metAt = now;
    this.#failure = failure ?? this.#failure;
  }

  end(): void {
    if (this.#since === null) return;
    this.#since = this.#failure = this.#leaders = null;
    for (const { resume } of this.#waiters.splice(0)) resume();
  }

  /** Resolves when the calls may make an attempt, or have ended. At its time limit, each reports the cause. */
  turn(calls: readonly Call[], target: Target): Promise<void> {
    for (const call of calls) call.failure ??= this.#failure;
    return new Promise((resume) => {
      this.#waiters.push({ calls, target, resume });
      if (!this.#isChecking) this.#check();
    });
  }

  /** Ends the outage if there is a new leader. Otherwise starts a round, if one is due. */
  advance(): void {
    const now = (this.#metAt = performance.now());
    const leaders = this.nodes.reportedLeaders;
    if (leaders.some((leader) => this.#leaders?.includes(leader) === false)) return this.end();
    this.#leaders = leaders;
    if (now < this.#nextRoundAt) return;
    // The random part keeps many clients from returning at the same moment.
    this.#nextRoundAt = now + roundMs * (0.75 + Math.random() / 2);
    const first = this.#hadAttempt ? undefined : this.#waiters.shift();
    this.#hadAttempt = first !== undefined;
    void this.nodes.survey(0, first && this.nodes.best(first.target));
    first?.resume();
  }

  #check(): void {
    this.#waiters = this.#waiters.filter(({ calls, resume }) => {
      const isOpen = calls.some((call) => call.isOpen);
      if (!isOpen) resume();
      return isOpen;
    });
    if (this.#waiters.length > 0) this.advance();
    this.#isChecking = this.#waiters.length > 0;
    if (this.#isChecking) setTimeout(() => this.#check(), checkMs);
  }
}
