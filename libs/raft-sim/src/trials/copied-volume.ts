import type { Random } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';

const returnMs = 5000;
const trialMs = 4000;

/**
 * After a run, starts a process on a copy of a member's volume, at another address. While the member itself
 * runs, no other member may accept the copy, because both could vote in the same term.
 */
export async function tryCopiedVolume(cluster: Cluster, random: Random): Promise<void> {
  const { timeline, journal } = cluster.world;
  const node = random.pick(cluster.nodes);
  node.crash('kill');
  const copy = node.copy();
  const isBroken = () => journal.violation !== null;
  node.start();
  const others = cluster.nodes.filter((each) => each !== node);
  const isBack = () => others.every(({ process }) => process?.transport.reaches(node.id));
  await timeline.runUntil(timeline.now + returnMs, () => isBack() || isBroken());
  if (!isBack()) return;
  copy.start();
  await timeline.runUntil(timeline.now + trialMs, isBroken);
  copy.crash('kill');
}
