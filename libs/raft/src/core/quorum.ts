import { type Configuration, type Member, voters } from './configuration.js';

/** The size of a majority: any two groups of this size have a voter in common (paper §5.1). */
export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * The highest value that a majority of the given values reaches. For match indexes, this is the index that may be
 * committed (paper §5.3); for contact times, it is the time since which a majority has been heard from. -Infinity for no
 * values.
 */
export function reachedByMajority(values: readonly number[]): number {
  const needed = majority(values.length);
  let highest = -Infinity;
  for (const value of values) {
    if (value <= highest) continue;
    let reached = 0;
    for (const other of values) if (other >= value) reached++;
    if (reached >= needed) highest = value;
  }
  return highest;
}

type VoterGroups = readonly (readonly Member[])[];

/** Configurations are immutable and used in every step, so their voter groups are cached. */
const cache = new WeakMap<Configuration, VoterGroups>();

/** The groups that each need a majority: the voters, and during joint consensus also the outgoing ones (thesis §4.3). */
function voterGroups(configuration: Configuration): VoterGroups {
  const cached = cache.get(configuration);
  if (cached !== undefined) return cached;
  const { members, outgoing } = configuration;
  const memberLists = outgoing === null ? [members] : [members, outgoing];
  const groups = memberLists.map((list) => voters({ members: list }));
  cache.set(configuration, groups);
  return groups;
}

/** The highest value that a quorum has reached, which is a majority of each voter group. */
export function reachedByQuorum(
  configuration: Configuration,
  valueOf: (voter: Member) => number,
): number {
  let reached = Infinity;
  for (const group of voterGroups(configuration)) {
    reached = Math.min(reached, reachedByMajority(group.map(valueOf)));
  }
  return reached;
}

/** Whether the voters for which `holds` returns true are a quorum. */
export function isQuorum(configuration: Configuration, holds: (voter: Member) => boolean): boolean {
  return reachedByQuorum(configuration, (voter) => Number(holds(voter))) === 1;
}

export type VoteOutcome = 'won' | 'lost' | 'open';

/** The outcome of an election, from each voter's response; undefined for no response yet (paper §5.2). */
export function voteOutcome(
  configuration: Configuration,
  voteOf: (voter: Member) => boolean | undefined,
): VoteOutcome {
  if (isQuorum(configuration, (voter) => voteOf(voter) === true)) return 'won';
  return isQuorum(configuration, (voter) => voteOf(voter) !== false) ? 'open' : 'lost';
}

/** The smallest number of further votes that can win an election. The vote of a member of both groups counts in both. */
export function votesMissing(
  configuration: Configuration,
  voteOf: (voter: Member) => boolean | undefined,
): number {
  const missing = (group: readonly Member[]) =>
    Math.max(0, majority(group.length) - group.filter((voter) => voteOf(voter) === true).length);
  const [incoming = [], outgoing] = voterGroups(configuration);
  if (outgoing === undefined) return missing(incoming);
  const inBoth = incoming.filter(
    (voter) => voteOf(voter) === undefined && outgoing.some(({ id }) => id === voter.id),
  );
  const [a, b] = [missing(incoming), missing(outgoing)];
  return a + b - Math.min(inBoth.length, a, b);
}
