import type { Outage } from './availability.js';
import { mayBeRunning } from './observation.js';
import { isQuorum, majorityOf } from './quorum.js';
import {
  campaigns,
  failedVoters,
  laggingVoters,
  networkRisks,
  notes,
  type Reason,
  type Risk,
  type Situation,
} from './reasons.js';

/**
 * - `connecting`: no recent data
 * - `disconnected`: neither the supervisor nor any node answers
 * - `empty`: nodes, but none belongs to a cluster; or no nodes
 * - `quorum-lost`: no node can lead until nodes or links are back
 * - `no-leader`: a leader can be elected, and there is none yet
 * - `at-risk`: works, but a voter or a link does not, or no failure is tolerated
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

/** Headlines of a cluster whose quorum is unknown. */
type Unknown = 'connecting' | 'starting' | 'late' | 'disconnected' | 'no-nodes' | 'no-cluster';

export type Headline =
  | { readonly kind: Unknown | 'healthy' }
  | { readonly kind: 'quorum-lost'; readonly because: Outage }
  | { readonly kind: 'contested'; readonly claimant: string }
  | { readonly kind: 'leader-cut-off'; readonly leader: string }
  | {
      readonly kind: 'no-leader';
      readonly because: Risk | null;
      /** Whether a node is a candidate already. */
      readonly electing: boolean;
    }
  | { readonly kind: 'at-risk'; readonly because: Risk };

export interface Verdict {
  readonly health: Health;
  readonly headline: Headline;
  /** Further reasons, and what to do. */
  readonly reasons: readonly Reason[];
  /** The tolerance of the view's availability; null while too little is known. */
  readonly tolerance: number | null;
}

/** Chooses what to say about the availability of a cluster. */
export function verdictOf(situation: Situation): Verdict {
  const unknown = disconnected(situation) ?? empty(situation) ?? late(situation);
  if (unknown) return unknown;
  const { outage, leader, tolerance } = situation.availability;
  if (outage) return { ...quorumLost(situation, outage), tolerance };
  const hasLeader = leader !== null && situation.leadership.confirmed;
  return { ...(hasLeader ? working(situation) : noLeader(situation)), tolerance };
}

function withoutQuorumData(health: Health, kind: Unknown, ...reasons: Reason[]): Verdict {
  return { health, headline: { kind }, reasons, tolerance: null };
}

function disconnected({ supervisor, nodes }: Situation): Verdict | null {
  if (supervisor === 'open' || nodes.some(({ liveness }) => liveness === 'live')) return null;
  return supervisor === 'connecting' && nodes.length === 0
    ? withoutQuorumData('connecting', 'connecting', { kind: 'waiting-for-list' })
    : withoutQuorumData('disconnected', 'disconnected', { kind: 'old' }, { kind: 'start-cluster' });
}

function empty({ nodes, configuration }: Situation): Verdict | null {
  if (configuration.members.length > 0) return null;
  if (nodes.length === 0) return withoutQuorumData('empty', 'no-nodes', { kind: 'add-node' });
  const states = nodes.map(({ liveness }) => liveness);
  if (states.includes('live')) {
    return withoutQuorumData('empty', 'no-cluster', { kind: 'bootstrap' });
  }
  return states.includes('starting')
    ? withoutQuorumData('connecting', 'starting', {
        kind: 'waiting-for',
        nodes: nodes.map(({ id }) => id),
      })
    : withoutQuorumData('empty', 'no-cluster', { kind: 'start-node' });
}

/** A busy machine or browser delays all reports at once. That says nothing about the quorum. */
function late({ nodes, configuration, topology }: Situation): Verdict | null {
  const awaited = nodes
    .filter(
      ({ liveness, link, process }) =>
        mayBeRunning(liveness) && (link !== 'closed' || process?.state === 'running'),
    )
    .map(({ id }) => id);
  if (topology.servers.length > 0 || !isQuorum(configuration.electorate, awaited)) return null;
  return withoutQuorumData('connecting', 'late', { kind: 'waiting-for', nodes: awaited });
}

function quorumLost(situation: Situation, because: Outage): Omit<Verdict, 'tolerance'> {
  const reasons: Reason[] = [
    ...failedVoters(situation),
    ...(because.kind === 'split' ? [] : networkRisks(situation)),
    ...joint(situation),
    because.kind === 'voters-down'
      ? { kind: 'voters-needed', missing: because.quorum - because.working.length }
      : { kind: 'links-needed', quorum: situation.availability.quorum },
  ];
  return { health: 'quorum-lost', headline: { kind: 'quorum-lost', because }, reasons };
}

function noLeader(situation: Situation): Omit<Verdict, 'tolerance'> {
  const { availability, leadership, topology } = situation;
  const health = 'no-leader';
  const risks = [...failedVoters(situation), ...networkRisks(situation)];
  if (availability.leader !== null) {
    const headline = { kind: 'contested', claimant: availability.leader } as const;
    return { health, headline, reasons: [...agreement(situation), ...risks] };
  }
  const cutOff = topology.servers.find(({ id }) => id === leadership.leader);
  if (cutOff) {
    return { health, headline: { kind: 'leader-cut-off', leader: cutOff.id }, reasons: risks };
  }
  const candidates = campaigns(situation);
  const [because = null, ...others] = risks;
  const { voters, quorum, working } = availability;
  return {
    health,
    headline: { kind: 'no-leader', because, electing: candidates.length > 0 },
    reasons: [...others, ...candidates, { kind: 'enough-to-elect', voters, quorum, working }],
  };
}

function working(situation: Situation): Omit<Verdict, 'tolerance'> {
  const [risk, ...others] = [
    ...failedVoters(situation),
    ...networkRisks(situation),
    ...laggingVoters(situation),
  ];
  const reasons = [...others, ...agreement(situation), ...joint(situation), ...notes(situation)];
  if (risk) return { health: 'at-risk', headline: { kind: 'at-risk', because: risk }, reasons };
  const { tolerance, majorities } = situation.availability;
  if (tolerance > 0) return { health: 'healthy', headline: { kind: 'healthy' }, reasons };
  const voters = Math.min(...majorities.map((majority) => majority.voters.length));
  return {
    health: 'at-risk',
    headline: { kind: 'at-risk', because: { kind: 'few-voters', voters } },
    reasons: [{ kind: 'add-voters' }, ...reasons],
  };
}

function agreement({ nodes, availability, leadership }: Situation): Reason[] {
  const { leader, term, agreeing } = leadership;
  if (leader === null || term === null) return [];
  const reached = availability.working.filter((id) => agreeing.includes(id));
  if (nodes.some(({ id, differs }) => differs.leader && reached.includes(id))) {
    return [{ kind: 'elected', leader, term }];
  }
  return [{ kind: 'agreement', leader, term, ...majorityOf(availability.voters, reached) }];
}

const joint = ({ configuration }: Situation): Reason[] =>
  configuration.electorate.length > 1 ? [{ kind: 'joint' }] : [];
