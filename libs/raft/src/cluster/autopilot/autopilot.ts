import type { NodeId } from '../../core/entry.js';
import type { RaftCore } from '../../core/raft-core.js';
import type { Membership } from '../membership.js';
import type { Driver } from '../../node/driver.js';
import { messageOf } from '../../any-error.js';
import type { AutopilotRules, SteadyClock } from '../../node/options.js';
import type { EventRing } from '../../node/watching/event-ring.js';
import { type Peer, plan, type Plan } from './plan.js';
import { Tenure } from './tenure.js';

export interface AutopilotParts {
  readonly core: Pick<RaftCore, 'status' | 'configuration'>;
  readonly driver: Pick<Driver, 'tuning'>;
  readonly membership: Pick<Membership, 'remove'>;
  readonly events: Pick<EventRing, 'push'>;
  readonly clock: SteadyClock;
}

/**
 * While this node leads, removes servers that have been dead for a configured time. It removes one at a time,
 * never goes below a minimum number of voters, and only acts if the remaining voters have a healthy quorum.
 */
export class Autopilot {
  private tenure: Tenure | null = null;
  private lastPlanAt = -Infinity;
  /** In a dry run, the server that was reported last. */
  private reported: NodeId | null = null;
  private isRemoving = false;
  /** After a failed removal, the time of the next attempt. */
  private retryAt = -Infinity;
  private cancelTimer: () => void = () => undefined;

  constructor(
    private readonly rules: AutopilotRules,
    private readonly parts: AutopilotParts,
  ) {}

  /** Which server it would remove now, and which dead servers it keeps and why. null if this node does not lead. */
  plan(): Plan | null {
    const { rules } = this;
    const { core, driver, clock } = this.parts;
    const now = clock.now();
    const status = core.status(now);
    // If this process was suspended, it received nothing meanwhile, so measure the silence of its peers anew.
    const wasSuspended = now - this.lastPlanAt > 2 * rules.intervalMs;
    this.lastPlanAt = now;
    if (status.role !== 'leader') {
      this.tenure = null;
      return null;
    }
    if (wasSuspended || this.tenure?.term !== status.term) this.tenure = new Tenure(status.term);
    // A voter is healthy if the leader heard from it within the longest election timeout.
    const [, healthyMs] = driver.tuning.timing.electionMs;
    const view = this.tenure.observe(status, now, healthyMs);
    return plan(view, rules);
  }

  /** Starts to check the cluster regularly. */
  start(): void {
    this.cancelTimer = this.parts.clock.setTimer(this.rules.intervalMs, () => {
      this.start();
      this.act(this.plan()?.remove ?? null);
    });
  }

  /** Ends the checks. They do not start again. */
  stop(): void {
    this.cancelTimer();
  }

  private act(peer: Peer | null): void {
    if (this.rules.dryRun) this.reportOnce(peer);
    else if (peer !== null && !this.isRemoving && this.parts.clock.now() >= this.retryAt) {
      void this.remove(peer);
    }
  }

  private reportOnce(peer: Peer | null): void {
    if (peer !== null && peer.id !== this.reported) {
      const { id, silentMs } = peer;
      this.parts.events.push({ type: 'autopilot-would-remove', peer: id, silentMs });
    }
    this.reported = peer?.id ?? null;
  }

  private async remove({ id, silentMs }: Peer): Promise<void> {
    const { core, membership, events, clock } = this.parts;
    // Fails if the membership has changed meanwhile, so that the plan is made again.
    const expectedIndex = core.configuration.index;
    this.isRemoving = true;
    try {
      await membership.remove(id, { forward: false, expectedIndex });
      events.push({ type: 'autopilot-removed', peer: id, silentMs });
    } catch (error) {
      events.push({ type: 'autopilot-failed', peer: id, error: messageOf(error) });
      this.retryAt = clock.now() + this.rules.stabilizationMs;
    } finally {
      this.isRemoving = false;
    }
  }
}
