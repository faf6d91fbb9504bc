import { shutDown } from '../faults/cluster-faults.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { SimNode } from '../world/sim-node.js';

const downMs: Span = [50, 1000];
const betweenNodesMs: Span = [100, 1500];
const forwardChance = 0.7;
/** Probability that a release is rolled back before it has reached the next node. */
const abortChance = 0.1;

/** Deploys the next or the previous release again and again, one node at a time. All nodes begin with the oldest. */
export class Releases {
  private wanted = 0;
  private previous = 0;
  /** Ends the present wait, and starts the node that is down. */
  private interrupt: (() => void) | undefined;

  constructor(
    private readonly cluster: Cluster,
    private readonly newest: number,
    private readonly random: Random,
    private readonly workload?: { addsFeature(release: number): boolean },
  ) {}

  start(): void {
    const { timeline } = this.cluster.world;
    this.interrupt = timeline.after(this.random.between(betweenNodesMs), () => this.deployNext());
  }

  /** Gives all nodes the newest release at once, because a migration may have stopped the others. */
  stop(): void {
    this.interrupt?.();
    for (const node of this.nodesWithout(this.newest)) this.change(node, this.newest)();
  }

  private deployNext(): void {
    const { random, wanted, newest } = this;
    if (this.nodesWithout(wanted).length === 0) {
      const isLasting = wanted === 0 || !this.mayMoveTo(wanted - 1);
      if (isLasting && wanted === newest) return;
      const isForward = isLasting || (wanted < newest && random.chance(forwardChance));
      [this.previous, this.wanted] = [wanted, isForward ? wanted + 1 : wanted - 1];
    } else if (random.chance(abortChance) && this.mayMoveTo(this.previous)) {
      [this.previous, this.wanted] = [wanted, this.previous];
    }
    const startAgain = this.change(random.pick(this.nodesWithout(this.wanted)), this.wanted);
    const cancel = this.cluster.world.timeline.after(random.early(downMs), () => {
      startAgain();
      this.start();
    });
    this.interrupt = () => {
      cancel();
      startAgain();
    };
  }

  /** The cluster may enable a new feature at any moment, and then rejects the older release. */
  private mayMoveTo(release: number): boolean {
    return release > this.wanted || this.workload?.addsFeature(this.wanted) !== true;
  }

  /** @returns a function that starts the release */
  private change(node: SimNode, release: number): () => void {
    this.cluster.world.journal.log(node.id, () => `gets release ${release + 1}`);
    node.release = release;
    return shutDown(node);
  }

  private nodesWithout(release: number): readonly SimNode[] {
    return this.cluster.nodes.filter((node) => node.release !== release);
  }
}
