import type { Member, NodeStatus } from './node.js';

/**
 * The sets of voters that each need a majority: one set, or the new and the old one in a joint
 * configuration (thesis §4.3).
 */
export type Electorate = readonly (readonly string[])[];

/** One set of voters, and those of them that count. */
export interface Majority {
  readonly voters: readonly string[];
  /** Voters needed for a decision. */
  readonly quorum: number;
  readonly working: readonly string[];
}

export function majorityOf(voters: readonly string[], nodes: readonly string[]): Majority {
  const working = voters.filter((id) => nodes.includes(id));
  return { voters, quorum: Math.floor(voters.length / 2) + 1, working };
}

/** The number of voters by which these nodes exceed a quorum; negative if they are too few. */
export function spareVoters(electorate: Electorate, nodes: readonly string[]): number {
  const majorities = electorate.map((voters) => majorityOf(voters, nodes));
  return Math.min(...majorities.map(({ working, quorum }) => working.length - quorum));
}

export const isQuorum = (electorate: Electorate, nodes: readonly string[]): boolean =>
  spareVoters(electorate, nodes) >= 0;

export function electorateOf({ members, outgoing }: Pick<NodeStatus, 'members' | 'outgoing'>) {
  const votersOf = (all: readonly Member[]) =>
    all.filter(({ role }) => role === 'voter').map(({ id }) => id);
  return outgoing ? [votersOf(members), votersOf(outgoing)] : [votersOf(members)];
}

/**
 * How many more voters may fail; negative if no write can commit. A voter that stores entries but serves no clients lowers the
 * number too, but not below 0, because writes still commit.
 */
export function toleranceOf(
  electorate: Electorate,
  storing: readonly string[],
  serving: readonly string[],
): number {
  return Math.min(spareVoters(electorate, storing), Math.max(0, spareVoters(electorate, serving)));
}
