import { toleranceOf } from './quorum.js';
import type { NodeView } from './cluster-view.js';
import { electors, type Configuration, type Leadership } from './leadership.js';
import type { Link } from './observation.js';
import {
  away,
  campaigns,
  find,
  laggards,
  newcomers,
  type Reason,
  type Share,
  type Trouble,
  troubles,
} from './reasons.js';

/**
 * - `connecting`: no data yet
 * - `disconnected`: neither the supervisor nor any node answers
 * - `empty`: nodes, but none belongs to a cluster; or no nodes
 * - `quorum-lost`: too few voters are up to decide anything
 * - `no-leader`: enough voters are up, and none leads
 * - `at-risk`: works, but tolerates fewer failures than its configuration allows, or none
 * - `healthy`: every voter is up and follows, and at least one may fail
 */
export type Health =
  | 'connecting'
  | 'disconnected'
  | 'empty'
  | 'quorum-lost'
  | 'no-leader'
  | 'at-risk'
  | 'healthy';

/** Why a cluster that works is at risk: the most important reason. */
export type Risk =
  | Trouble
  | { readonly kind: 'lagging'; readonly node: string }
  | { readonly kind: 'few-voters'; readonly voters: number };

/** The headline of a verdict. */
export type Headline =
  | { readonly kind: 'connecting' | 'starting' | 'disconnected' | 'no-nodes' | 'no-cluster' }
  | ({ readonly kind: 'quorum-lost' } & Share)
  | { readonly kind: 'contested'; readonly claimant: string }
  | {
      readonly kind: 'no-leader';
      readonly because: Trouble | null;
      /** Whether a node is a candidate already. */
      readonly electing: boolean;
    }
  | { readonly kind: 'healthy' }
  | { readonly kind: 'at-risk'; readonly because: Risk };

export interface Verdict {
  readonly health: Health;
  readonly headline: Headline;
  /** Why, and what to do. */
  readonly reasons: readonly Reason[];
  /** Further voters that may fail before writes stop; negative if the quorum is lost. */
  readonly tolerance: number | null;
  /** Voters that are up and, while there is a leader, follow it. */
  readonly working: readonly string[];
}

export interface Situation {
  readonly supervisor: Link;
  readonly nodes: readonly NodeView[];
  readonly configuration: Configuration;
  readonly leadership: Leadership;
}

/** The state of the cluster, with reasons. */
export function verdictOf(situation: Situation): Verdict {
  return (
    unseen(situation) ??
    empty(situation) ??
    quorumLost(situation) ??
    noLeader(situation) ??
    working(situation)
  );
}

const nothing = { tolerance: null, working: [] };

function unseen({ supervisor, nodes }: Situation): Verdict | null {
  if (nodes.some((node) => node.liveness === 'live')) return null;
  if (supervisor === 'open') return null;
  if (supervisor === 'connecting' && nodes.length === 0) {
    const reasons = [{ kind: 'waiting-for-list' } as const];
    return { health: 'connecting', headline: { kind: 'connecting' }, reasons, ...nothing };
  }
  const reasons = [{ kind: 'old' }, { kind: 'start-cluster' }] as const;
  return { health: 'disconnected', headline: { kind: 'disconnected' }, reasons, ...nothing };
}

function empty({ nodes, configuration }: Situation): Verdict | null {
  if (configuration.members.length > 0) return null;
  if (nodes.length === 0) {
    const reasons = [{ kind: 'add-node' } as const];
    return { health: 'empty', headline: { kind: 'no-nodes' }, reasons, ...nothing };
  }
  const live = nodes.filter((node) => node.liveness === 'live');
  if (live.length === 0 && nodes.some((node) => node.liveness === 'starting')) {
    const reasons = [{ kind: 'waiting-for', nodes: nodes.map((node) => node.id) } as const];
    return { health: 'connecting', headline: { kind: 'starting' }, reasons, ...nothing };
  }
  const reasons: Reason[] = [{ kind: live.length > 0 ? 'bootstrap' : 'start-node' }];
  return { health: 'empty', headline: { kind: 'no-cluster' }, reasons, ...nothing };
}

function quorumLost(situation: Situation): Verdict | null {
  const { nodes, configuration } = situation;
  const up = upOf(situation);
  const tolerance = toleranceOf(configuration.electorate, up);
  if (tolerance >= 0) return null;
  const down = electors(configuration).filter((id) => !up.includes(id));
  return {
    health: 'quorum-lost',
    headline: { kind: 'quorum-lost', ...shareOf(up, configuration) },
    reasons: [
      ...down.map((id) => away(id, find(nodes, id))),
      { kind: 'voters-needed', missing: -tolerance },
    ],
    tolerance,
    working: up,
  };
}

function noLeader(situation: Situation): Verdict | null {
  const { nodes, configuration, leadership } = situation;
  if (leadership.confirmed) return null;
  const up = upOf(situation);
  const tolerance = toleranceOf(configuration.electorate, up);
  const base = { health: 'no-leader', tolerance, working: up } as const;
  if (leadership.leader !== null) {
    return {
      ...base,
      headline: { kind: 'contested', claimant: leadership.leader },
      reasons: [...agreement(situation), ...troubles(situation)],
    };
  }
  const standing = campaigns(nodes);
  const [first = null, ...others] = troubles(situation);
  return {
    ...base,
    headline: { kind: 'no-leader', because: first, electing: standing.length > 0 },
    reasons: [...others, ...standing, { kind: 'enough-to-elect', ...shareOf(up, configuration) }],
  };
}

function working(situation: Situation): Verdict {
  const { nodes, configuration, leadership } = situation;
  const tolerance = toleranceOf(configuration.electorate, leadership.agreeing);
  const [trouble, ...others] = troubles(situation);
  const behind = laggards(nodes);
  const base = { tolerance, working: leadership.agreeing };
  const known = [...agreement(situation), ...unheard(situation), ...newcomers(nodes)];
  const risk = trouble ?? riskOf(situation, tolerance);
  if (risk === null) {
    return { health: 'healthy', headline: { kind: 'healthy' }, reasons: known, ...base };
  }
  const { length } = configuration.voters;
  const tooFew: Reason[] =
    risk.kind === 'few-voters' ? [{ kind: 'too-few-voters', voters: length }] : [];
  return {
    health: 'at-risk',
    headline: { kind: 'at-risk', because: risk },
    reasons: [...others, ...behind, ...tooFew, ...known],
    ...base,
  };
}

/** The verdict for a cluster whose voters all follow the leader. */
function riskOf({ nodes, configuration }: Situation, tolerance: number): Risk | null {
  const [slow] = laggards(nodes);
  if (slow) return { kind: 'lagging', node: slow.node };
  return tolerance > 0 ? null : { kind: 'few-voters', voters: configuration.voters.length };
}

const unheard = ({ nodes, leadership }: Situation): Reason[] =>
  leadership.unheard.map((node) => {
    const connected = find(nodes, node)?.liveness === 'silent';
    return { kind: 'works-unheard', node, connected };
  });

function agreement({ configuration, leadership }: Situation): Reason[] {
  const { leader, term, agreeing } = leadership;
  if (leader === null || term === null) return [];
  return [{ kind: 'agreement', leader, term, ...shareOf(agreeing, configuration) }];
}

const shareOf = (some: readonly string[], { voters, quorum }: Configuration): Share => ({
  some: some.filter((id) => voters.includes(id)).length,
  voters: voters.length,
  quorum,
});

const upOf = ({ nodes, configuration, leadership }: Situation) =>
  electors(configuration).filter(
    (id) => find(nodes, id)?.liveness === 'live' || leadership.unheard.includes(id),
  );
