import type { MemberRole } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import { majority } from '../../core/quorum.js';
import type { AutopilotRules } from '../../node/options.js';

/** A cluster with fewer voters does not tolerate the failure of one. */
const minimumVoters = 3;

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
 * Selects the server to remove: the one that has been silent for the longest time, if the rules allow its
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

/** Prevents that servers that fail one after the other shrink the cluster to one voter without notice. */
function defaultMinVoters({ mostVoters }: AutopilotView): number {
  return Math.max(minimumVoters, majority(mostVoters));
}
