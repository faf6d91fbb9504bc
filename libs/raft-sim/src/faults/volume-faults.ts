import type { NodeId } from '@quorate/raft';
import { findMember } from '@quorate/raft/internals';
import type { Span } from '../time/random.js';
import type { Barrier } from '../world/conditions.js';
import type { Fault } from './fault.js';
import { victim } from './node-faults.js';

/** How long a node runs after the image of its disk was taken. */
const imageAgeMs: Span = [300, 1500];

/**
 * Restores an older image of a disk. Other faults may stop every node that could notice this, and Raft cannot survive
 * that. So this fault loses no vote, and only entries that all other nodes have. trials/rollback.ts loses more.
 */
export const rollback: Fault = {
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
};

/** Empties a follower. As soon as the leader takes it back, the leader reaches no other node. */
export const interruptedReadmission: Fault = {
  lastsMs: [3000, 6000],
  inject({ cluster, administrator, random }) {
    const leader = cluster.leader();
    const node = random.pick(cluster.nodes);
    if (leader === undefined || leader.id === node.id || !administrator.canLose(node)) return null;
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
};
