import type { Caller } from './load/caller.js';
import type { Recovery } from './recovery.js';
import type { Random, Span } from './time/random.js';
import type { Cluster } from './world/cluster.js';
import type { SimNode } from './world/sim-node.js';

/** Long enough for a leader to lose its quorum, in some runs. */
const downMs: Span = [0, 3000];
const stepMs = 5000;
const electionMs = 2500;

/**
 * After a run, rolls back a member on which the latest writes depend. The member first meets a node that has seen its
 * acknowledgements. Then it is left with the members that lack these writes, and must not help them to elect a leader.
 */
export class RollbackTrial {
  constructor(
    private readonly cluster: Cluster,
    private readonly caller: Caller,
    private readonly recovery: Recovery,
    private readonly random: Random,
  ) {}

  async run(): Promise<void> {
    const { cluster, random } = this;
    const [node, ...others] = random.shuffled(cluster.nodes);
    if (node === undefined || others.length < 2) return;
    const restore = await this.saveImage(node);
    if (!(await this.recovery.afterTrial())) return;

    const lagging = others.slice(0, Math.floor(others.length / 2));
    this.separate(lagging);
    if (await this.writeWith(node)) {
      // The leader may be about to commit what the node has acknowledged. The disk must still hold it then.
      node.crash('kill');
      await cluster.wait(random.between(downMs));
      restore();
      node.start();
      await cluster.wait(stepMs, () => node.volume?.isRollbackStored === true);
      this.separate([node, ...lagging]);
      if (random.chance(0.5)) node.crash('power-loss');
      node.start();
      await cluster.wait(electionMs);
    }
    await this.recovery.afterTrial();
  }

  /** The image of a leader ends with entries that are never committed. */
  private async saveImage(node: SimNode): Promise<() => void> {
    this.separate([node]);
    for (let count = 0; count < 20; count++) this.write(node);
    await this.cluster.wait(100);
    const restore = node.saveImage();
    await this.cluster.wait(stepMs, () => this.cluster.leader() !== undefined);
    node.start();
    return restore;
  }

  /** Commits a write. @returns whether another node knows that this node has stored it */
  private async writeWith(node: SimNode): Promise<boolean> {
    const { cluster } = this;
    const { lastIndex } = cluster.world.oracles.commits;
    const isSeen = () =>
      cluster
        .running()
        .flatMap(({ core }) => core.acknowledged)
        .some(({ nodeId, index }) => nodeId === node.id && index > lastIndex);
    this.write(node);
    await cluster.wait(stepMs, isSeen);
    return isSeen();
  }

  private write({ process }: SimNode): void {
    if (process === null) return;
    const options = { timeoutMs: 2500, forward: true };
    this.caller.write(process, options, { key: 1, type: 'set', bytes: 0 }, () => undefined);
  }

  /** Cuts these nodes off from the others, and heals all other links. */
  private separate(group: readonly SimNode[]): void {
    const { links } = this.cluster.world;
    const ids = new Set(group.map(({ id }) => id));
    links.heal();
    links.raise({ mode: 'cut', blocks: (from, to) => ids.has(from) !== ids.has(to) });
  }
}

const returnMs = 5000;
const copyRunsMs = 4000;

/**
 * After a run, starts a process on a copy of a member's volume, at another address. While the member itself
 * runs, no other member may accept the copy, because both could vote in the same term.
 */
export async function tryCopiedVolume(cluster: Cluster, random: Random): Promise<void> {
  const node = random.pick(cluster.nodes);
  node.crash('kill');
  const copy = node.copy();
  node.start();
  const others = cluster.nodes.filter((each) => each !== node);
  const isBack = () => others.every(({ process }) => process?.transport.reaches(node.id));
  await cluster.wait(returnMs, isBack);
  if (!isBack()) return;
  copy.start();
  await cluster.wait(copyRunsMs);
  copy.crash('kill');
}

const startMs: Span = [0, 2000];
/** Nodes with data may start later than the others need to form a cluster. */
const survivorStartMs: Span = [0, 10_000];
const bootstrapTrialMs = 10_000;

/**
 * After a run whose nodes formed their cluster from a list, stops all nodes and empties most of them. The
 * emptied nodes must not form a second cluster, however few nodes still have data, and whenever these start.
 */
export async function tryToFoundAgain(cluster: Cluster, random: Random): Promise<void> {
  const { timeline } = cluster.world;
  const [survivor, ...others] = random.shuffled(cluster.nodes);
  if (survivor === undefined) return;
  const survivors = [survivor, ...random.some(others, 0.2)];
  for (const node of cluster.nodes) {
    const hasData = survivors.includes(node);
    node.initialMembers = cluster.initialMembers;
    if (hasData) node.crash('kill');
    else node.wipe();
    timeline.after(random.between(hasData ? survivorStartMs : startMs), () => node.start());
  }
  await cluster.wait(bootstrapTrialMs);
}
