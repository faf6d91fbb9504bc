import {
  BatchService,
  KvService,
  LeadershipService,
  LeaseService,
  LockService,
  MembershipService,
  UsageService,
} from '@quorate/services';
import type { RunningNode } from './running-node.js';

export type NodeServices = ReturnType<typeof createServices>;

const created = new WeakMap<RunningNode, NodeServices>();

/** The services behind the routes of a node. Its first request creates them, which does not change the run. */
export function servicesOf(node: RunningNode): NodeServices {
  const services = created.get(node) ?? createServices(node);
  created.set(node, services);
  return services;
}

function createServices(node: RunningNode) {
  const { raft, store, trace } = node;
  const kv = new KvService(raft, store, trace, raft.status.timing);
  return {
    kv,
    batches: new BatchService(raft, kv),
    usage: new UsageService(kv, store),
    leases: new LeaseService(kv, store),
    locks: new LockService(raft, kv, store),
    membership: new MembershipService(raft),
    leadership: new LeadershipService(raft, () => node.status),
  };
}
