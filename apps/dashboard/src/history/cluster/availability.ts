import { isQuorum, type Majority, majorityOf, spareVoters } from './quorum.js';
import { ledBy, type Server, type Topology, withoutServers } from './topology.js';

/** Why no node can lead. */
export type Outage =
  /** In a joint configuration, `set` names the voters that lack their majority. */
  | ({ readonly kind: 'voters-down'; readonly set: 'new' | 'old' | null } & Majority)
  | { readonly kind: 'split'; readonly groups: readonly (readonly string[])[] }
  /** A quorum is connected only through other nodes, and Raft does not relay messages. */
  | { readonly kind: 'no-direct-links' }
  /** These nodes reach a quorum, but it refuses to vote for their logs. */
  | { readonly kind: 'logs-behind'; readonly nodes: readonly string[] };

/**
 * Whether a cluster can commit. `voters` are those of the newest configuration. `working` are those of them that the
 * leader reaches, or the node with the best chance to become it.
 */
export interface Availability extends Majority {
  /** One for each set of voters: the new and the old one in a joint configuration. */
  readonly majorities: readonly Majority[];
  /** How many more voters may fail, whichever they are; negative if the quorum is lost. */
  readonly tolerance: number;
  /** Voters whose failure alone would stop all writes. */
  readonly critical: readonly string[];
  /** The present leader, if it reaches a quorum. */
  readonly leader: string | null;
  /** The nodes that lead, or can win an election. */
  readonly electable: readonly string[];
  /** Running members that are connected, directly or through others; the largest group first. */
  readonly groups: readonly (readonly string[])[];
  /** null if there is a leader, or one can be elected. */
  readonly outage: Outage | null;
}

/** Limits the search in a partly connected network. The result is exact for up to eight voters, and never too high. */
const mostFailuresTried = 3;

/** Decides quorum, tolerance and the cause of an outage: for the verdict, all pages and previews. */
export function availabilityOf(topology: Topology): Availability {
  const electable = topology.servers.filter((server) => canLead(server, topology));
  const leader = electable.find(({ id }) => id === topology.leader);
  // Any of them may win the election, so the worst case counts.
  const leaders = leader ? [leader] : electable;
  const electorate = leaders[0]?.electorate ?? topology.electorate;
  const [reached = []] = (leaders.length > 0 ? leaders : votersOf(topology))
    .map(({ reaches }) => reaches)
    .sort((one, other) => spareVoters(electorate, other) - spareVoters(electorate, one));
  const groups = groupsOf(topology.servers);
  const outage = leaders.length > 0 ? null : outageOf(topology, groups);
  const tolerance = outage
    ? Math.min(-1, spareVoters(electorate, reached))
    : Math.min(...leaders.map((server) => toleranceUnder(server, topology)));
  const isCritical = (id: string) =>
    leaders.some((server) => !canCommit(withoutServers(ledBy(topology, server), [id])));
  return {
    ...majorityOf(electorate[0] ?? [], reached),
    majorities: electorate.map((voters) => majorityOf(voters, reached)),
    tolerance,
    critical: tolerance === 0 ? idsOf(votersOf(topology)).filter(isCritical) : [],
    leader: leader?.id ?? null,
    electable: idsOf(electable),
    groups,
    outage,
  };
}

/** A leader stays while a quorum answers it (thesis §6.2). A candidate gets no vote from a newer log (paper §5.4.1). */
function canLead({ id, reaches, electorate, logRank }: Server, topology: Topology): boolean {
  if (id === topology.leader) return isQuorum(electorate, reaches);
  const votes = topology.servers.filter(
    (voter) => voter.logRank <= logRank && reaches.includes(voter.id),
  );
  return electorate.some((voters) => voters.includes(id)) && isQuorum(electorate, idsOf(votes));
}

const canCommit = (topology: Topology): boolean =>
  topology.servers.some((server) => canLead(server, topology));

function toleranceUnder(leader: Server, topology: Topology): number {
  const isFullyConnected = topology.servers
    .filter(({ id }) => leader.reaches.includes(id))
    .every(({ reaches }) => reaches.join() === leader.reaches.join());
  if (isFullyConnected) return spareVoters(leader.electorate, leader.reaches);
  const led = ledBy(topology, leader);
  const voters = idsOf(votersOf(led));
  let failures = 0;
  while (failures < mostFailuresTried && survives(led, failures + 1, voters)) failures += 1;
  return failures;
}

/** Tries every combination of so many failures among these voters. */
function survives(topology: Topology, failures: number, voters: readonly string[]): boolean {
  if (failures === 0) return canCommit(topology);
  return voters.every((id, at) =>
    survives(withoutServers(topology, [id]), failures - 1, voters.slice(at + 1)),
  );
}

function outageOf(topology: Topology, groups: Availability['groups']): Outage {
  const { electorate } = topology;
  const running = idsOf(topology.servers);
  const tooFew = electorate.find((voters) => !isQuorum([voters], running));
  if (tooFew) {
    const set = tooFew === electorate[0] ? 'new' : 'old';
    const isJoint = electorate.length > 1;
    return { kind: 'voters-down', set: isJoint ? set : null, ...majorityOf(tooFew, running) };
  }
  if (!groups.some((group) => isQuorum(electorate, group))) return { kind: 'split', groups };
  const nodes = idsOf(votersOf(topology).filter(({ reaches }) => isQuorum(electorate, reaches)));
  return nodes.length > 0 ? { kind: 'logs-behind', nodes } : { kind: 'no-direct-links' };
}

function groupsOf(servers: readonly Server[]): string[][] {
  const left = new Set(servers);
  const groups: string[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const member of group) {
      left.delete(member);
      for (const other of left) {
        if (member.reaches.includes(other.id) || other.reaches.includes(member.id)) {
          group.add(other);
        }
      }
    }
    groups.push(idsOf(servers.filter((server) => group.has(server))));
  }
  return groups.sort((one, other) => other.length - one.length);
}

const votersOf = ({ servers, electorate }: Topology): Server[] =>
  servers.filter(({ id }) => electorate.some((voters) => voters.includes(id)));

const idsOf = (servers: readonly Server[]): string[] => servers.map(({ id }) => id);
