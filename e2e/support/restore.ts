import type { NodeStatus } from '@quorate/contract';
import type { Cluster } from './cluster.js';

/** The initial nodes of a cluster. */
const founders: readonly string[] = ['n1', 'n2', 'n3'];

/**
 * Restores the initial state of a cluster after a test: the three founders run and agree on a leader, and there are no
 * faults, no other nodes and no keys.
 */
export async function restore(cluster: Cluster): Promise<void> {
  const processes = await cluster.processes();
  for (const { id, state } of processes) {
    if (state === 'paused') await cluster.act(id, 'resume');
  }
  await Promise.all(founders.map((id) => cluster.act(id, 'start')));
  for (const id of founders) await cluster.request(id, 'DELETE', '/faults');
  const added = processes.map(({ id }) => id).filter((id) => !founders.includes(id));
  // A partition of the added nodes could prevent the quorum for their removal. They may be stopped.
  await Promise.allSettled(added.map((id) => cluster.request(id, 'DELETE', '/faults')));
  for (const id of added) await removeNode(cluster, id);
  await cluster.until('the three founders to agree on a leader', () => agrees(cluster));
  await removeKeys(cluster);
}

/** Removes a node from the cluster, and its process and data from the supervisor. */
async function removeNode(cluster: Cluster, id: string): Promise<void> {
  await cluster.until(`the cluster to remove ${id}`, async () => {
    const leader = await cluster.leader();
    if (leader === null) return false;
    const members = (await cluster.status(leader))?.members ?? [];
    if (!members.some((member) => member.id === id)) return true;
    await cluster.request(leader, 'DELETE', `/members/${id}`).catch(() => undefined);
    return false;
  });
  await cluster.act(id, 'kill');
  await cluster.forget(id);
}

async function agrees(cluster: Cluster): Promise<boolean> {
  const statuses = await Promise.all(founders.map((id) => cluster.status(id)));
  const [first] = statuses;
  if (!first?.leader) return false;
  const { term, leader } = first;
  return statuses.every((status) => status !== null && follows(status, term, leader.id));
}

function follows(status: NodeStatus, term: number, leader: string): boolean {
  const voters = status.members.filter(({ role }) => role === 'voter');
  return (
    status.term === term &&
    status.leader?.id === leader &&
    status.members.length === founders.length &&
    voters.length === founders.length &&
    status.faults?.length === 0
  );
}

async function removeKeys(cluster: Cluster): Promise<void> {
  let more = ((await cluster.status('n1'))?.keys ?? 1) > 0;
  while (more) {
    const response = await cluster.request('n1', 'DELETE', '/kv?all=true');
    ({ more } = (await response.json()) as { more: boolean });
  }
}
