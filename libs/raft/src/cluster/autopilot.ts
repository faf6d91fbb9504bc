import { messageOf } from '../any-error.js';
import { voters, type MemberRole } from '../core/configuration.js';
import type { LogIndex, NodeId, Term } from '../core/entry.js';
import { majority } from '../core/quorum.js';
import type { RaftCore } from '../core/raft-core.js';
import type { CoreStatus, PeerProgress } from '../core/status.js';
import type { Driver } from '../driver/driver.js';
import type { AutopilotRules, SteadyClock } from '../driver/options.js';
import type { EventRing } from '../driver/observability/event-ring.js';
import type { Membership } from './membership.js';

/** A cluster with fewer voters does not tolerate the failure of a voter. */
const minimumVoters = 3;

export interface AutopilotParts {
  readonly core: Pick<RaftCore, 'status' | 'configuration'>;
  readonly driver: Pick<Driver, 'tuning'>;
  readonly membership: Pick<Membership, 'remove'>;
  readonly events: Pick<EventRing, 'push'>;
  readonly clock: SteadyClock;
}

/**
 * While this node leads, removes servers that have been dead for a configured time. It removes one server at a time,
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

/** The parts of a leader's status that the autopilot uses. */
export interface LeaderStatus extends Pick<
  CoreStatus,
  'id' | 'configuration' | 'configurationCommitted'
> {
  readonly peers: readonly Pick<PeerProgress, 'id' | 'lastContactMs'>[];
}

/**
 * What a leader has observed since it was elected. A new leader does not know how long its peers were silent
 * before, so it measures their silence from its first observation. So does a leader that was suspended.
 */
export class Tenure {
  private readonly seenSince = new Map<NodeId, number>();
  private mostVoters = 0;
  private configuration: LogIndex = -1;
  private settledSince: number | null = null;

  constructor(readonly term: Term) {}

  /** Updates the observations with this status. Returns the input for `plan`. */
  observe(status: LeaderStatus, now: number, healthyMs: number): AutopilotView {
    const { id, configuration } = status;
    const voting = voters(configuration);
    this.mostVoters = Math.max(this.mostVoters, voting.length);
    this.noteConfiguration(status, now);
    return {
      peers: this.peers(status, now),
      leaderVotes: voting.some((member) => member.id === id),
      mostVoters: this.mostVoters,
      settledMs: this.settledSince === null ? null : now - this.settledSince,
      healthyMs,
    };
  }

  private noteConfiguration(status: LeaderStatus, now: number): void {
    const { index, outgoing } = status.configuration;
    const isSame = index === this.configuration;
    this.configuration = index;
    if (!status.configurationCommitted || outgoing !== null) this.settledSince = null;
    else if (!isSame) this.settledSince = now;
    else this.settledSince ??= now;
  }

  private peers({ configuration, peers }: LeaderStatus, now: number): readonly Peer[] {
    const contacts = new Map(peers.map(({ id, lastContactMs }) => [id, lastContactMs]));
    for (const id of this.seenSince.keys()) if (!contacts.has(id)) this.seenSince.delete(id);
    return configuration.members
      .filter(({ id }) => contacts.has(id))
      .map(({ id, role }) => {
        const since = this.seenSince.getOrInsert(id, now);
        return { id, role, silentMs: Math.min(contacts.get(id) ?? Infinity, now - since) };
      });
  }
}

/** A member other than the leader. */
export interface Peer {
  readonly id: NodeId;
  readonly role: MemberRole;
  /** Milliseconds since the leader last received something from it. */
  readonly silentMs: number;
}

/** The cluster as its leader sees it. `plan` depends on nothing else. */
export interface AutopilotView {
  /** All members except the leader. */
  readonly peers: readonly Peer[];
  /** Whether the leader is a voter. */
  readonly leaderVotes: boolean;
  /** The largest number of voters that the cluster has had under this leader. */
  readonly mostVoters: number;
  /** How long the configuration has been committed and unchanged. null while a change is in progress. */
  readonly settledMs: number | null;
  /** A voter is healthy if the leader heard from it within this time. */
  readonly healthyMs: number;
}

/** Why a dead server is not removed. */
export type KeptBecause =
  | 'change-in-progress'
  | 'not-settled'
  | 'min-voters'
  | 'quorum-at-risk'
  | 'one-at-a-time';

export interface Kept extends Peer {
  readonly because: KeptBecause;
}

/** What the autopilot would do now. */
export interface Plan {
  /** The server to remove, or null. */
  readonly remove: Peer | null;
  /** Dead servers that are not removed now, and why. */
  readonly keep: readonly Kept[];
}

/**
 * Selects the server to remove: the server that has been silent for the longest time, if the rules allow its
 * removal. A pure function, so that the plan can be shown before it is carried out.
 */
export function plan(view: AutopilotView, rules: AutopilotRules): Plan {
  const dead = view.peers.filter(({ silentMs }) => silentMs >= rules.removeDeadAfterMs);
  let remove: Peer | null = null;
  const keep: Kept[] = [];
  for (const peer of dead.toSorted((a, b) => b.silentMs - a.silentMs)) {
    const because = remove === null ? reasonToKeep(peer, view, rules) : 'one-at-a-time';
    if (because === null) remove = peer;
    else keep.push({ ...peer, because });
  }
  return { remove, keep };
}

function reasonToKeep(peer: Peer, view: AutopilotView, rules: AutopilotRules): KeptBecause | null {
  if (view.settledMs === null) return 'change-in-progress';
  if (view.settledMs < rules.stabilizationMs) return 'not-settled';
  if (peer.role === 'learner') return null;
  const voters = view.peers.filter(({ id, role }) => role === 'voter' && id !== peer.id);
  const left = voters.length + Number(view.leaderVotes);
  if (left < (rules.minVoters ?? defaultMinVoters(view))) return 'min-voters';
  const healthyPeers = voters.filter(({ silentMs }) => silentMs <= view.healthyMs);
  const healthy = healthyPeers.length + Number(view.leaderVotes);
  return healthy < majority(left) ? 'quorum-at-risk' : null;
}

/** Without a minimum, servers that fail one after the other would shrink the cluster to one voter without notice. */
function defaultMinVoters({ mostVoters }: AutopilotView): number {
  return Math.max(minimumVoters, majority(mostVoters));
}
