import type { Span } from '../time/random.js';
import type { SimNode } from '../world/sim-node.js';
import { type FaultContext, type FaultsByKind, victim } from './fault.js';

const options = { timeoutMs: 1500 };

/** The time that a deployment gives each node. */
const turnMs: Span = [50, 1500];

export const clusterFaults = {
  /** Transfers leadership. This is no failure, but other faults may happen at the same time. */
  transfer: {
    lastsMs: [0, 0],
    inject({ cluster, caller, random }) {
      const leader = cluster.leader();
      if (leader === undefined) return null;
      const to = random.chance(0.5) ? undefined : random.pick(cluster.nodes).id;
      caller.order(leader, 'transfer', options, () => leader.raft.transferLeadership(to, options));
      return () => undefined;
    },
  },

  /** Makes a node campaign, although there may be a leader. */
  election: {
    lastsMs: [0, 0],
    inject({ cluster, caller, random }) {
      const running = cluster.running();
      if (running.length === 0) return null;
      const process = random.pick(running);
      caller.order(process, 'campaign', options, () => process.raft.campaign(options));
      return () => undefined;
    },
  },

  removal: {
    lastsMs: [500, 4000],
    inject(context) {
      return context.administrator.takeAway(victim(context).id, 'membership');
    },
  },

  demotion: {
    lastsMs: [500, 4000],
    inject(context) {
      return context.administrator.takeAway(victim(context).id, 'vote');
    },
  },

  /** Closes a node in order, so a leader hands over first. */
  shutdown: {
    lastsMs: [50, 4000],
    inject(context) {
      const node = victim(context);
      return node.process === null ? null : shutDown(node);
    },
  },

  /** Gives all nodes a new feature. The leader must switch it on, but not before every member has it. */
  upgrade: {
    lastsMs: [2000, 8000],
    inject(context) {
      const { nodes } = context.cluster;
      if (nodes.some(({ isUpgraded }) => isUpgraded)) return null;
      return deploy(context, nodes, (node) => (node.isUpgraded = true));
    },
  },
} satisfies FaultsByKind;

/**
 * Changes and restarts one node at a time, in a random order.
 * @returns a function that does the same with all remaining nodes at once
 */
function deploy(
  { cluster, random }: FaultContext,
  nodes: readonly SimNode[],
  change: (node: SimNode) => void,
): () => void {
  const waiting = random.shuffled(nodes);
  let startAgain: (() => void) | undefined;
  let cancel: (() => void) | undefined;
  const next = () => {
    cancel?.();
    startAgain?.();
    const node = waiting.pop();
    if (node !== undefined) change(node);
    startAgain = node && shutDown(node);
    cancel = node && cluster.world.timeline.after(random.early(turnMs), next);
  };
  next();
  return () => {
    while (startAgain !== undefined) next();
  };
}

/** @returns a function that kills the process if it still runs, and starts the next one */
export function shutDown(node: SimNode): () => void {
  const { lifetime } = node;
  node.shutDown();
  return () => {
    if (node.lifetime === lifetime) node.crash('kill');
    node.start();
  };
}
