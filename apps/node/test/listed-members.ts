import { until } from '@quorate/test-kit';
import type { ClusterNode } from '@quorate/test-kit/clusters/cluster-node';

export const initialMembers = (nodes: readonly ClusterNode[]) => ({
  RAFT_INITIAL_MEMBERS: nodes.map(({ id, raftPort }) => `${id}=127.0.0.1:${raftPort}`).join(),
});

export const ready = (node: ClusterNode) =>
  until(`${node.id} is ready`, async () => (await node.fetch('/health/ready')).ok);
