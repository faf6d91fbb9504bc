import type { Member, NodeStatus, ReportedConfiguration } from '@quorate/contract';
import type { Electorate } from './quorum.js';

/** The members of the cluster. */
export interface Configuration {
  readonly members: readonly Member[];
  /** In a joint configuration: members only of the old one. */
  readonly leaving: readonly Member[];
  readonly voters: readonly string[];
  /** These voters, and in a joint configuration those of the old one. */
  readonly electorate: Electorate;
  readonly clusterId: string | null;
  /** The log index of its entry. */
  readonly index: number;
}

/** The configuration in a node's log; an empty one without a status. */
export function configurationOf(status: ReportedConfiguration | undefined): Configuration {
  const { members = [], outgoing = null, clusterId = null } = status ?? {};
  return {
    members,
    leaving: (outgoing ?? []).filter(({ id }) => !members.some((member) => member.id === id)),
    voters: votersOf(members),
    electorate: outgoing ? [votersOf(members), votersOf(outgoing)] : [votersOf(members)],
    clusterId,
    index: status?.configurationIndex ?? 0,
  };
}

/** A node uses the newest configuration in its log, committed or not (thesis §4.1). */
export function withNewestConfiguration(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  return statuses
    .filter(({ members }) => members.length > 0)
    .sort((a, b) => b.lastTerm - a.lastTerm || b.configurationIndex - a.configurationIndex)[0];
}

/** The supervisor knows the members of nodes that stopped before this page could hear them. */
export function newerOf(
  heard: ReportedConfiguration | undefined,
  ofSupervisor: ReportedConfiguration | undefined,
): ReportedConfiguration | undefined {
  if (!heard || heard.clusterId !== ofSupervisor?.clusterId) return heard ?? ofSupervisor;
  return ofSupervisor.configurationIndex > heard.configurationIndex ? ofSupervisor : heard;
}

/** Whether the new or the old configuration has this node, even if its volume is empty. */
export const isListed = (id: string, { members, leaving }: Configuration): boolean =>
  [...members, ...leaving].some((member) => member.id === id);

/** All voters of the new and the old configuration. */
export const allVoters = ({ electorate }: Configuration): string[] => [
  ...new Set(electorate.flat()),
];

const votersOf = (members: readonly Member[]): string[] =>
  members.filter(({ role }) => role === 'voter').map(({ id }) => id);
