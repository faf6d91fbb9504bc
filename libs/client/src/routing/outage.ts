import type { QuorateError } from '../error.js';
import { backoffMs } from '../failures/retry.js';
import { pause } from '../time/pause.js';
import type { Call } from './call.js';
import { needsLeader, type Nodes, type Target } from './nodes.js';

/** How often a waiting attempt checks whether it is its turn. */
const checkMs = 50;
/** Several elections fit into this time, so a failover is never slowed down. */
const longOutageMs = 6000;
/** The mean time between two requests to a node in a long outage. */
const roundMs = 1000;
/** An outage is forgotten when no call has met it for this time. */
const forgetMs = 5000;

/**
 * Limits the requests of the whole client when no attempt has succeeded for a long time. Attempts
 * then wait in line. In each round, every node is asked for its status. In every second round, the
 * first attempt in line goes to its node instead. A success or a new leader ends the outage.
 *
 * An attempt that needs no leader leaves the line as soon as any node reports.
 */
export class Outage {
  #since: number | null = null;
  #metAt = -Infinity;
  #failure: QuorateError | null = null;
  /** The leaders that were reported in the last round; null before the first. */
  #leaders: readonly string[] | null = null;
  #hadAttempt = false;
  #nextRoundAt = -Infinity;
  /** The waiting attempts, in their order. */
  readonly #line = new Set<{ readonly target: Target }>();

  constructor(private readonly nodes: Nodes) {}

  get isLong(): boolean {
    if (this.#since === null) return false;
    const now = performance.now();
    return now - this.#since >= longOutageMs && now - this.#metAt < forgetMs;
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
    this.#since = this.#failure = this.#leaders = null;
    this.#line.clear();
  }

  /** Resolves when the calls may make an attempt, or have ended. A timeout reports the cause. */
  async turn(calls: readonly Call[], target: Target): Promise<void> {
    for (const call of calls) call.failure ??= this.#failure;
    const place = { target };
    this.#line.add(place);
    const since = performance.now();
    const mayPass = () => !needsLeader(target) && this.nodes.hasReportAfter(since);
    while (this.#line.has(place) && calls.some(({ isOpen }) => isOpen) && !mayPass()) {
      this.advance();
      await pause(checkMs);
    }
    this.#line.delete(place);
  }

  /** Ends the outage if there is a new leader. Otherwise starts a round, if a round is due. */
  advance(): void {
    const now = (this.#metAt = performance.now());
    const leaders = this.nodes.reportedLeaders;
    if (leaders.some((leader) => this.#leaders?.includes(leader) === false)) return this.end();
    this.#leaders = leaders;
    if (now < this.#nextRoundAt) return;
    this.#nextRoundAt = now + backoffMs(0, { firstMs: roundMs, maxMs: roundMs });
    const [first] = this.#hadAttempt ? [] : this.#line;
    this.#hadAttempt = first !== undefined && this.#line.delete(first);
    const attempted = first && this.nodes.best(first.target);
    void this.nodes.ask(this.nodes.all.filter((node) => node !== attempted));
  }
}
