import type { NodeStatus } from '@quorate/contract';
import { allVoters, type Configuration } from './configuration.js';
import { staleAfterMs } from './observation.js';
import { isQuorum } from './quorum.js';

/** Who leads, as the nodes report it. */
export interface Leadership {
  /** The leader's term; without a leader, the highest reported one; null without data. */
  readonly term: number | null;
  /** The node that leads the highest term; null if none does. */
  readonly leader: string | null;
  /** Voters that follow this leader in this term, the leader among them. Just after an election, also those that it has not reached yet. */
  readonly agreeing: readonly string[];
  /** Members that do not report to this page, but work, as other nodes report. */
  readonly heardByPeers: readonly string[];
  /** Whether the agreeing voters are a quorum. */
  readonly confirmed: boolean;
}

/**
 * The status that proves who leads the highest term: that of the leader, or of a follower if the leader does not report.
 * @param silent nodes that may be running, but do not report to this page
 */
export function leaderReport(
  statuses: readonly NodeStatus[],
  silent: readonly string[],
): NodeStatus | undefined {
  const hearsSilentLeader = (status: NodeStatus) =>
    silent.some((id) => id === status.leader?.id && hears(status, id));
  return statuses
    .filter((status) => status.role === 'leader' || hearsSilentLeader(status))
    .sort((one, other) => other.term - one.term)[0];
}

/** @param earlier the statuses of a moment ago, by id */
export function leadershipOf(
  statuses: readonly NodeStatus[],
  configuration: Configuration,
  silent: readonly string[],
  earlier: ReadonlyMap<string, NodeStatus>,
): Leadership {
  const report = leaderReport(statuses, silent);
  const leader = report?.role === 'leader' ? report.id : report?.leader?.id;
  if (!report || leader === undefined) {
    const term = statuses.length === 0 ? null : Math.max(...statuses.map((status) => status.term));
    return { term, leader: null, agreeing: [], heardByPeers: [], confirmed: false };
  }
  const { term } = report;
  const before = earlier.get(leader);
  const hasJustWon = report.id === leader && (before?.role !== 'leader' || before.term !== term);
  const following = statuses.filter((status) => {
    if (status.clusterId !== report.clusterId || status.term > term) return false;
    if (status.term === term && status.leader?.id === leader) return true;
    return hasJustWon && contactMs(report, status.id) === null;
  });
  // Followers exchange no messages, so one of them knows only whether another is connected.
  const heardByPeers = silent.filter((id) =>
    report.id === leader ? hears(report, id) : isConnected(report, id),
  );
  const voters = allVoters(configuration);
  const agreeing = [...following.map(({ id }) => id), ...heardByPeers].filter((id) =>
    voters.includes(id),
  );
  return {
    term,
    leader,
    agreeing,
    heardByPeers,
    confirmed: isQuorum(configuration.electorate, agreeing),
  };
}

export const isConnected = ({ connections }: NodeStatus, peer: string): boolean =>
  connections.some(({ id, connected }) => id === peer && connected);

/** How long ago a leader heard from this follower, or a follower from this leader, ms; null if unknown. */
export function contactMs(status: NodeStatus, peer: string): number | null {
  if (status.leader?.id === peer) return status.leaderContactMs;
  return status.peers.find(({ id }) => id === peer)?.lastContactMs ?? null;
}

const hears = (status: NodeStatus, peer: string): boolean =>
  isConnected(status, peer) && (contactMs(status, peer) ?? Infinity) <= staleAfterMs;
