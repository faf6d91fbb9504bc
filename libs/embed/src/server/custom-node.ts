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
import { memoryOfProcess, planMemory } from '../config/memory.js';
import { ClusterWatch, lookIntervalMs } from '../node/cluster-watch.js';
import { findPeer } from '../node/find-peer.js';
import { clearInterval, setInterval } from '../real-timers.js';
import type { ServedNode, ServerContext } from './served-node.js';

/**
 * Builds the services of a node that runs its application's state machine. They stop with `ended`.
 */
export function customNode(
  node: RaftNode<unknown>,
  context: ServerContext,
  faults: Faults | null,
  unreadiness: () => string | null,
): ServedNode {
  const { config, log, ended } = context;
  const run = randomUUID();
  const watch = new ClusterWatch(node, context);
  const entries = new CustomLog(node, node.internals.options.stateMachine.raftExtensions);
  const services = createClusterServices(node, {
    trace: new TraceService(node, run, { labels: (first, last) => entries.labels(first, last) }),
    faults: new FaultsService(config.id, faults),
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
  const timer = setInterval(() => {
    watch.look(services.status());
    watch.warnings.tick();
  }, lookIntervalMs).unref();
  ended.addEventListener('abort', () => clearInterval(timer));
  return {
    ...services,
    run,
    budget: new NodeBudget(planMemory(memoryOfProcess()).budgetBytes),
    warnings: watch.warnings,
    unreadiness,
    readLog: (query) => entries.page(query),
  };
}
