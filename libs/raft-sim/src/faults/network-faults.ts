import type { NodeId } from '@quorate/raft';
import { isResponse, laneOf, type TransportLane } from '@quorate/raft/internals';
import type { Random } from '../time/random.js';
import type { Barrier, Conditions, Stall } from '../world/link-conditions.js';
import { type FaultContext, type FaultsByKind, victim } from './fault.js';

const clogChance = 0.4;

export const networkFaults = {
  /** Divides the nodes into two groups without a connection between them. */
  split: {
    lastsMs: [100, 4000],
    inject(context) {
      const group = new Set(context.random.some(ids(context), 0.5));
      return raise(context, (from, to) => group.has(from) !== group.has(to));
    },
  },

  /** Disconnects one node from all others. */
  isolate: {
    lastsMs: [100, 4000],
    inject(context) {
      const { id } = victim(context);
      return raise(context, (from, to) => from === id || to === id);
    },
  },

  /** Blocks messages in one direction between one node and some others. */
  'one-way': {
    lastsMs: [100, 4000],
    inject(context) {
      const { id } = victim(context);
      const others = new Set(context.random.some(ids(context), 0.6));
      return context.random.chance(0.5)
        ? raise(context, (from, to) => from === id && others.has(to))
        : raise(context, (from, to) => to === id && others.has(from));
    },
  },

  /** Divides the nodes into two groups that only one node can reach both of. */
  bridge: {
    lastsMs: [500, 5000],
    inject(context) {
      const { id } = victim(context);
      const group = new Set(context.random.some(ids(context), 0.5));
      const isBridged = (from: NodeId, to: NodeId) => from === id || to === id;
      return raise(
        context,
        (from, to) => !isBridged(from, to) && group.has(from) !== group.has(to),
      );
    },
  },

  /** Closes the connections between two nodes. They can connect again at once. */
  'broken-connection': {
    lastsMs: [0, 0],
    inject({ cluster, random }) {
      const [one, other] = random.shuffled(cluster.nodes);
      if (one === undefined || other === undefined) return null;
      cluster.world.network.disconnect(one.id, other.id);
      return () => undefined;
    },
  },

  /** Many messages are lost, late or duplicated on all links. */
  storm: {
    lastsMs: [200, 4000],
    inject({ cluster, random }) {
      const { links } = cluster.world;
      const conditions: Conditions = {
        delayMs: [1, random.between([5, 200])],
        overtakeChance: random.pick([0, 1]),
        lossChance: random.between([0, 0.4]),
        duplicateChance: random.between([0, 0.4]),
        lateChance: random.between([0, 0.2]),
        lateMs: [50, random.between([100, 2000])],
        noiseChance: 0,
      };
      links.startStorm(conditions);
      return () => links.endStorm(conditions);
    },
  },

  /** Bytes of messages are corrupted. A node that receives such a frame closes the connection. */
  noise: {
    lastsMs: [200, 3000],
    inject({ cluster, random }) {
      const { links } = cluster.world;
      const conditions: Conditions = {
        delayMs: [0.1, 5],
        overtakeChance: 0,
        lossChance: 0,
        duplicateChance: 0,
        lateChance: 0,
        lateMs: [0, 0],
        noiseChance: random.pick([0.002, 0.02, 0.1]),
      };
      links.startStorm(conditions);
      return () => links.endStorm(conditions);
    },
  },

  /** The links between one node and some others lose large messages, as with a wrong MTU. */
  'large-loss': {
    lastsMs: [1000, 10_000],
    inject(context) {
      const { id } = victim(context);
      const others = new Set(context.random.some(ids(context), 0.8));
      const isAffected = (from: NodeId, to: NodeId) =>
        (from === id && others.has(to)) || (to === id && others.has(from));
      return stall(context, largeLoss(context.random, isAffected));
    },
  },

  /** One of the two connections that a node opens to each peer carries nothing, for some of its peers. */
  'stalled-connection': {
    lastsMs: [100, 10_000],
    inject(context) {
      const { id } = victim(context);
      const others = new Set(context.random.some(ids(context), 0.8));
      const lane = context.random.pick(['control', 'bulk'] as const);
      return stall(
        context,
        stalledConnection(lane, (from, to) => from === id && others.has(to)),
      );
    },
  },

  /** Some messages are delayed for up to ten seconds, and still arrive if either side has restarted. */
  'long-delay': {
    lastsMs: [500, 10_000],
    inject({ cluster, random }) {
      const { links } = cluster.world;
      links.outliveChance = random.pick([0.02, 0.2]);
      return () => (links.outliveChance = 0);
    },
  },
} satisfies FaultsByKind;

/** Even the lowest limit lets heartbeats and votes pass. */
export function largeLoss(random: Random, isAffected: Barrier['blocks']): Stall {
  const maxBytes = random.pick([150, 500, 1450]);
  return (from, to, _message, bytes) => bytes > maxBytes && isAffected(from, to);
}

/** @param isAffected gets the node that has opened the connection, and its peer */
export function stalledConnection(lane: TransportLane, isAffected: Barrier['blocks']): Stall {
  return (from, to, message) =>
    laneOf(message.type) === lane &&
    (isResponse(message) ? isAffected(to, from) : isAffected(from, to));
}

function stall({ cluster }: FaultContext, stalls: Stall): () => void {
  const { links } = cluster.world;
  links.stalls.add(stalls);
  return () => links.stalls.delete(stalls);
}

function ids({ cluster }: FaultContext): NodeId[] {
  return cluster.nodes.map(({ id }) => id);
}

function raise(
  { cluster, random }: FaultContext,
  blocks: (from: NodeId, to: NodeId) => boolean,
): () => void {
  const { links } = cluster.world;
  const barrier: Barrier = { mode: random.chance(clogChance) ? 'clogged' : 'cut', blocks };
  links.raise(barrier);
  return () => links.remove(barrier);
}
