import type { NodeId } from '@quorate/raft';
import { findMember } from '@quorate/raft/internals';
import type { Span } from '../time/random.js';
import type { Operation } from '../world/disk.js';
import type { Barrier } from '../world/link-conditions.js';
import { type FaultContext, type FaultsByKind, victim } from './fault.js';

/** How long a node runs after the image of its disk was taken. */
const imageAgeMs: Span = [300, 1500];

export const diskFaults = {
  /** Some disk operations fail, in some cases all of them. */
  'disk-failure': {
    lastsMs: [50, 3000],
    inject(context) {
      const { random } = context;
      const operations = random.pick<readonly Operation[]>([
        ['write'],
        ['datasync'],
        ['read'],
        ['write', 'datasync', 'syncDirectory', 'create', 'rename'],
      ]);
      return fail(context, operations, random.pick([0.2, 1]));
    },
  },

  /** The process is restarted, and cannot read its volume. */
  'unreadable-disk': {
    lastsMs: [50, 1500],
    inject(context) {
      const node = victim(context);
      if (node.lifetime === null) return null;
      node.crash('kill');
      node.disk.failing = { operations: new Set(['read', 'open', 'list']), chance: 0.5 };
      node.start();
      return () => {
        node.disk.failing = null;
        node.start();
      };
    },
  },

  /** Operations that need more space fail. */
  'full-disk': {
    lastsMs: [100, 4000],
    inject(context) {
      const { disk } = victim(context);
      disk.full = true;
      return () => {
        disk.full = false;
      };
    },
  },

  'slow-disk': {
    lastsMs: [200, 5000],
    inject(context) {
      const { disk } = victim(context);
      disk.slowness = context.random.between([5, 50]);
      return () => {
        disk.slowness = 1;
      };
    },
  },

  /** New disk operations hang, in some cases for longer than an election takes. */
  'disk-stall': {
    lastsMs: [50, 6000],
    inject(context) {
      const { disk } = victim(context);
      disk.stall();
      return () => disk.resume();
    },
  },

  /**
   * Changes bytes on the disk while the node is down. The node must detect this. It is then emptied and added
   * again.
   */
  damage: {
    lastsMs: [10, 1000],
    inject(context) {
      const node = victim(context);
      if (node.volume === null || !context.administrator.canLose(node)) return null;
      node.damage();
      return () => node.start();
    },
  },

  /**
   * Restores an older image of a disk. Other faults may stop every node that could notice this, and Raft cannot survive
   * that. So this fault loses no vote, and only entries that all other nodes have. `RollbackTrial` loses more.
   */
  rollback: {
    lastsMs: [1600, 3000],
    inject(context) {
      const { cluster, administrator, random } = context;
      const node = victim(context);
      const { volume } = node;
      if (volume === null || node.process === null) return null;
      const { hardState } = volume.image;
      const restore = node.saveImage();
      node.start();
      const cancel = cluster.world.timeline.after(random.between(imageAgeMs), () =>
        node.crash('kill'),
      );
      return () => {
        cancel();
        const { index, term } = volume.image.summary.last;
        const isKept =
          index <= cluster.world.oracles.commits.lastIndex &&
          cluster.nodes.every((each) => each.volume?.holds(index, term));
        const hasSameVote = node.volume === volume && volume.image.hardState === hardState;
        if (isKept && hasSameVote && !volume.isDamaged && administrator.canLose(node)) restore();
        node.start();
      };
    },
  },

  /** Empties a follower. As soon as the leader takes it back, the leader reaches no other node. */
  'interrupted-readmission': {
    lastsMs: [3000, 6000],
    inject({ cluster, administrator, random }) {
      const leader = cluster.leader();
      const node = random.pick(cluster.nodes);
      if (leader === undefined || leader.id === node.id || !administrator.canLose(node)) {
        return null;
      }
      const recorded = () => findMember(leader.core.configuration, node.id)?.incarnation;
      const lost = recorded();
      const blocks = (...ends: NodeId[]) =>
        ends.includes(leader.id) && !ends.includes(node.id) && recorded() !== lost;
      const barrier: Barrier = { mode: 'cut', blocks };
      node.wipe();
      node.start();
      cluster.world.links.raise(barrier);
      return () => cluster.world.links.remove(barrier);
    },
  },
} satisfies FaultsByKind;

function fail(context: FaultContext, operations: readonly Operation[], chance: number): () => void {
  const { disk } = victim(context);
  disk.failing = { operations: new Set(operations), chance };
  return () => {
    disk.failing = null;
  };
}
