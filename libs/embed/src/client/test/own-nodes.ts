import { KvStateMachine } from '@quorate/kv';
import { inMemory, memoryNetwork, RaftNode, type RaftNodeOptions } from '@quorate/raft';
import { realClock } from '@quorate/raft/internals';
import { History } from '@quorate/services';
import { historyBytes, memoryOfProcess, planMemory } from '@quorate/settings';
import { vi } from 'vitest';
import { type RunningServices, startServices } from '../../node/start-services.js';

/** The services of a node in memory, by default the only member of its cluster. */
export async function openNode(
  options: Partial<RaftNodeOptions<never>> = {},
): Promise<RunningServices> {
  const store = new KvStateMachine();
  const memory = planMemory(memoryOfProcess());
  const history = new History(store, historyBytes(memory));
  const placement = { ...inMemory(), clock: realClock };
  const node = await RaftNode.open({ ...placement, ...options, stateMachine: store });
  return startServices(node, store, history, memory);
}

/** Three voters in this process. */
export async function openCluster(options: Partial<RaftNodeOptions<never>> = {}) {
  const network = memoryNetwork();
  const initialMembers = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `${id}:9000` }));
  const all = await Promise.all(
    initialMembers.map(({ id, address }) =>
      openNode({ ...options, id, transport: network.transport(address), initialMembers }),
    ),
  );
  /** Waits until all are voters and follow one leader. */
  const roles = () =>
    vi.waitFor(
      () => {
        const leader = all.find(({ node }) => node.status.role === 'leader');
        const id = leader?.node.status.id;
        const isSettled = all.every(
          ({ node }) => node.status.leader?.id === id && node.unreadiness === null,
        );
        if (leader === undefined || !isSettled) throw new Error('there is no leader');
        const [follower, other] = all.filter((one) => one !== leader);
        return { leader, follower: follower!, other: other! };
      },
      { timeout: 50_000, interval: 10 },
    );
  const cut = (one: RunningServices, other: RunningServices) =>
    network.cut(`${one.node.status.id}:9000`, `${other.node.status.id}:9000`);
  const close = async () => {
    await Promise.all(all.map(({ node }) => node.close()));
  };
  return { roles, cut, heal: () => network.heal(), [Symbol.asyncDispose]: close };
}
