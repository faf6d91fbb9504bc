import { findMember } from '@quorate/raft/internals';
import type { Load } from '../load/client.js';
import { rules } from '../oracles/rules.js';
import type { SimNode } from '../world/sim-node.js';
import { DistantTrial } from './distant-trial.js';

/** Shorter than a heartbeat interval, so that the commit index never rests. */
const callEveryMs = 50;
/** A learner needs round trips to connect, probe and catch up, and the quorum needs two more. */
const mostPromotionMs = 5000;

/** The most distant node loses its volume, and later leaves and joins. Each time, it must soon vote, although clients never pause. */
export class PromotionTrial extends DistantTrial {
  async run(load: Load): Promise<void> {
    const { cluster, administrator, random } = this.context;
    if (cluster.nodes.length < 3) return;
    const node = random.pick(cluster.nodes.filter(({ id }) => id !== cluster.leader()?.id));
    this.links.remote = node.id;
    await this.startEmpty(node, 'wiped voter', load);

    const addAgain = administrator.takeAway(node.id, 'membership');
    await this.until(`${node.id} is removed`, () => !findMember(cluster.committed, node.id));
    addAgain();
    await this.startEmpty(node, 'new member', load);
  }

  private async startEmpty(node: SimNode, what: string, load: Load): Promise<void> {
    const { cluster } = this.context;
    const { timeline, journal } = cluster.world;
    if (journal.violation !== null) return;
    const member = () =>
      cluster.committed.members.find((one) => one.id === node.id && cluster.isIntact(one));
    node.wipe();
    node.start();
    await this.until(`${node.id} is a learner`, () => member() !== undefined);

    const began = timeline.now;
    const isOver = () => member()?.role === 'voter' || journal.violation !== null;
    while (!isOver() && timeline.now - began <= mostPromotionMs) {
      const leader = cluster.leader();
      if (leader !== undefined) {
        load.write(leader, () => undefined);
        load.read(leader, () => undefined);
      }
      await cluster.wait(callEveryMs);
    }
    this.limit(rules.promotion, `ms as a learner, ${what}`, timeline.now - began, mostPromotionMs);
  }
}
