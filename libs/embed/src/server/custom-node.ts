import { randomUUID } from 'node:crypto';
import type { RaftNode } from '@quorate/raft';
import type { Faults } from '@quorate/raft/internals';
import {
  createClusterServices,
  CustomLog,
  FaultsService,
  NodeBudget,
  nodeStatus,
  TraceService,
} from '@quorate/services';
import { memoryOfProcess, planMemory } from '@quorate/settings';
import { ClusterWatch, type WatchContext } from '../node/cluster-watch.js';
import { findPeer } from '../node/find-peer.js';
import type { ServedNode } from './served-node.js';

/** Starts the watch and the services of a node that runs its application's state machine. */
export function customNode(
  node: RaftNode<unknown>,
  context: WatchContext,
  faults: Faults | null,
  unreadiness: () => string | null,
): ServedNode {
  const { log } = context;
  const run = randomUUID();
  const watch = new ClusterWatch(node, context);
  const entries = new CustomLog(node, node.internals.options.stateMachine.raftExtensions);
  const services = createClusterServices(node, {
    trace: new TraceService(node, run, { labels: (first, last) => entries.labels(first, last) }),
    faults: new FaultsService(node.status.id, faults),
    findPeer: (address) => findPeer(node, address, log),
    warn: (text) => log.warn(text),
    status: () => {
      const { status } = node;
      return {
        ...nodeStatus(status, 0, faults?.list() ?? null),
        hasStore: false,
        firstClusterId: status.firstClusterId ?? null,
        unreadiness: unreadiness(),
        ...watch.status,
      };
    },
  });
  watch.start(services.status);
  return {
    ...services,
    run,
    budget: new NodeBudget(planMemory(memoryOfProcess()).budgetBytes),
    warnings: watch.warnings,
    unreadiness,
    readLog: (query) => entries.page(query),
  };
}
