import type { Member, NodeStatus } from '@quorate/contract';

/** What the running nodes report during a fault. n1 leads, and comes first. */
interface FaultCase {
  readonly name: string;
  readonly statuses: readonly [NodeStatus, ...NodeStatus[]];
  /** The failure tolerance that `quorate status`, the leader's metric and the dashboard must all report. */
  readonly tolerance: number;
}

type Changes = Partial<NodeStatus>;

interface Fault {
  readonly members?: Member[];
  readonly outgoing?: Member[];
  readonly down?: string[];
  /** Followers that lack the entries after index 5. */
  readonly behind?: string[];
  /** Pairs of nodes that cannot connect to each other, such as `n2 n3`. */
  readonly links?: string[];
  readonly reports?: Readonly<Record<string, Changes>>;
}

const member = (id: string, role: Member['role'] = 'voter'): Member => {
  return { id, role, address: `${id}:9000`, url: `http://${id}:8000` };
};
const voters = (...numbers: number[]) => numbers.map((number) => member(`n${number}`));

function during(name: string, tolerance: number, fault: Fault): FaultCase {
  const { members = voters(1, 2, 3), outgoing = null, down = [], behind = [], reports } = fault;
  const ids = [...new Set([...members, ...(outgoing ?? [])].map(({ id }) => id))];
  const indexOf = (id: string) => (behind.includes(id) ? 5 : 10);
  const isBroken = (...pair: string[]) => fault.links?.includes(pair.sort().join(' ')) === true;
  const statusOf = (id: string): NodeStatus => {
    const others = ids.filter((other) => other !== id);
    const index = indexOf(id);
    return {
      id,
      clusterId: 'c1',
      role: id === 'n1' ? 'leader' : 'follower',
      term: 3,
      votedFor: 'n1',
      leader: { id: 'n1', address: 'n1:9000', url: 'http://n1:8000' },
      firstIndex: 1,
      lastIndex: index,
      lastTerm: 3,
      commitIndex: index,
      appliedIndex: index,
      durableIndex: index,
      members,
      outgoing,
      configurationIndex: 5,
      configurationCommitted: true,
      leaderContactMs: id === 'n1' ? null : 20,
      electionInMs: id === 'n1' ? null : 600,
      peers: (id === 'n1' ? others : []).map((peer) => ({
        id: peer,
        state: 'replicate',
        match: indexOf(peer),
        next: 11,
        inflight: 0,
        snapshot: null,
        lastContactMs: down.includes(peer) ? 5000 : 20,
      })),
      connections: others.map((peer) =>
        down.includes(peer) || isBroken(id, peer) || (peer === 'n1' && reports?.[id]?.cutOff)
          ? { id: peer, connected: false, error: 'no handshake', protocol: null }
          : { id: peer, connected: true, error: null, protocol: 2 },
      ),
      copies: [],
      rolledBack: [],
      removed: false,
      transferTo: null,
      timing: { electionMs: [500, 1000], heartbeatMs: 100 },
      snapshotIndex: 0,
      installing: null,
      sessions: 0,
      faults: null,
      storageFault: null,
      keys: 0,
      ...reports?.[id],
    };
  };
  const followers = ids.filter((id) => id !== 'n1' && !down.includes(id));
  return { name, tolerance, statuses: [statusOf('n1'), ...followers.map(statusOf)] };
}

const full: Changes = { storageFault: 'full', unreadiness: 'Full.' };
const cutOff = (id: string): Changes => ({ cutOff: [id], unreadiness: 'Cut off.' });

export const faultTable: readonly FaultCase[] = [
  during('no fault', 1, {}),
  during('a dead follower', 0, { down: ['n3'] }),
  during('two dead followers', -1, { down: ['n2', 'n3'] }),
  during('a dead voter of five', 1, { members: voters(1, 2, 3, 4, 5), down: ['n5'] }),
  during('one voter and two learners', 0, {
    members: [member('n1'), member('n2', 'learner'), member('n3', 'learner')],
  }),
  during('a stalled learner', 1, {
    members: [...voters(1, 2, 3), member('n4', 'learner')],
    reports: { n1: { stalled: ['n4'] } },
  }),
  during('a joint configuration whose old voters are dead', -1, {
    outgoing: voters(1, 4, 5),
    down: ['n4', 'n5'],
  }),
  during('a rolled back follower', 0, {
    reports: { n1: { rolledBack: ['n3'] }, n3: { rolledBack: ['n3'] } },
  }),
  during('a follower that catches up', 0, {
    behind: ['n3'],
    reports: { n1: { lagging: ['n3'] }, n3: { unreadiness: 'Behind.' } },
  }),
  during('a full follower', 0, { reports: { n1: { stalled: ['n3'] }, n3: full } }),
  during('two full followers', -1, {
    reports: { n1: { stalled: ['n2', 'n3'] }, n2: full, n3: full },
  }),
  during('a full and a dead follower', -1, {
    down: ['n2'],
    reports: { n1: { stalled: ['n3'] }, n3: full },
  }),
  during('a follower that gets no large packets', 0, { reports: { n1: { stalled: ['n3'] } } }),
  during('a dead follower, and one that gets no large packets', -1, {
    down: ['n2'],
    reports: { n1: { stalled: ['n3'] } },
  }),
  during('a follower that cannot connect to the leader', 0, {
    reports: { n1: { cutOff: ['n3'] }, n3: cutOff('n3') },
  }),
  during('two followers that cannot connect to the leader', 0, {
    reports: { n1: { cutOff: ['n2', 'n3'] }, n2: cutOff('n2'), n3: cutOff('n3') },
  }),
];

/** Broken links between followers, which the leader's metric cannot show. */
export const linkFaults: readonly FaultCase[] = [
  during('two followers that cannot connect', 0, { links: ['n2 n3'] }),
  during('one broken link among five', 2, { members: voters(1, 2, 3, 4, 5), links: ['n2 n3'] }),
  during('a follower that rejects two of five', 1, {
    members: voters(1, 2, 3, 4, 5),
    links: ['n2 n4', 'n2 n5'],
  }),
];
