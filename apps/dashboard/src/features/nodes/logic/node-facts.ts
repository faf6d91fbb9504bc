import type { MetricsSample, NodeStatus, Progress } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { NodeView } from '../../../history/cluster/node-view.js';

/** Everything known about one node at one time, with its sources. */
export interface NodeFacts {
  readonly node: NodeView;
  /** Its last status, which may be old. */
  readonly status: NodeStatus | null;
  /** What the leader knows of its log; null for the leader itself, and without one. */
  readonly progress: Progress | null;
  /** Where its peers reach it; null unless it is a member. */
  readonly address: string | null;
  readonly metrics: MetricsSample | null;
  /** Uptime of its process, ms; null if it is not running. */
  readonly uptimeMs: number | null;
}

/** @param metricsOf the last sample of a node at the moment of the view */
export function factsOf(
  view: ClusterView,
  metricsOf: (id: string) => MetricsSample | null,
): NodeFacts[] {
  const leader = view.nodes.find((node) => node.leads);
  return view.nodes.map((node): NodeFacts => {
    const { id, status, process } = node;
    const runs = process && process.state !== 'exited' && process.startedAt !== null;
    return {
      node,
      status,
      progress: leader?.status?.peers.find((peer) => peer.id === id) ?? null,
      address: view.configuration.members.find((member) => member.id === id)?.address ?? null,
      metrics: metricsOf(id),
      uptimeMs: runs ? view.at - (process.startedAt ?? view.at) : null,
    };
  });
}
