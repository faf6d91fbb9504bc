import type { FaultContext } from './faults/fault.js';
import { rules } from './oracles/rules.js';
import type { Span } from './time/random.js';
import type { SimNode } from './world/sim-node.js';

/** Longer than the wait of a recovered node, and than an election on a slow disk. */
const stepMs = 10_000;
/** A result may also need a start, which takes up to a step on a slow disk with many segments. */
const resultMs = 2 * stepMs;
/** How long a result must last: several election timeouts and rounds of probes. */
const settleMs = 4000;
/** A restart after this time is within the wait of a recovered node. */
const waitingMs: Span = [0, 2500];
const bootMs: Span = [0, 1500];

const leads = ({ process }: SimNode) => process?.core.role === 'leader';
const hasStopped = ({ process }: SimNode) => process?.core.isRemoved === true;
const lastTermOf = ({ process }: SimNode) => process?.core.log.lastTerm ?? 0;

/** After a run, recovers one member as a new cluster, and checks which cluster serves. */
export class TakeoverTrial {
  private readonly survivor: SimNode;
  private readonly others: readonly SimNode[];

  constructor(private readonly context: FaultContext) {
    const { nodes } = context.cluster;
    this.survivor = context.random.pick(nodes);
    this.others = nodes.filter((node) => node !== this.survivor);
  }

  async run(): Promise<void> {
    const { cluster, administrator, random } = this.context;
    administrator.isPaused = true;
    const isWhole = () =>
      cluster.areAddressesDurable && cluster.committed.members.length === cluster.nodes.length;
    await cluster.wait(stepMs, isWhole);
    if (!isWhole() || this.others.length < 2) return;
    // An autopilot would remove the survivor as soon as the others had a leader.
    if (cluster.world.hasAutopilot) return this.majorityReturns();
    await random.pick([
      () => this.majorityReturns(),
      () => this.recoveredByMistake(),
      () => this.bothHaveServed(),
      () => this.copyElsewhere(),
      () => this.recoveredTwice(),
      () => this.recoveredTwiceByName(),
      () => this.successorHasMoved(),
    ])();
  }

  /** All machines lose power, and the others boot after the recovered node has taken over. */
  private async majorityReturns(movedTo?: string): Promise<void> {
    const { cluster, random } = this.context;
    const termBefore = Math.max(...this.others.map(lastTermOf));
    const successor = await this.takeOver(movedTo);
    // The old nodes dial a listed address only after the recorded one has failed, so they can elect
    // a leader first. Both clusters must then stop.
    const mayBothStop = () =>
      movedTo !== undefined && this.others.some((node) => lastTermOf(node) > termBefore);
    for (const node of this.others) {
      cluster.world.timeline.after(random.between(bootMs), () => node.start());
    }
    await this.expect('the old nodes stop, and the recovered node leads', () => {
      return (
        this.others.every(hasStopped) &&
        (leads(successor) || (mayBothStop() && hasStopped(successor)))
      );
    });
  }

  private async recoveredByMistake(): Promise<void> {
    this.survivor.crash('kill');
    if (!(await this.othersElect())) return;
    const mistaken = await this.recover(this.survivor.address);
    await this.expect('the recovered node stops, and the old cluster keeps a leader', () => {
      return hasStopped(mistaken) && this.others.some(leads) && !this.others.some(hasStopped);
    });
  }

  /** The others boot behind a cut link, and have a leader when it heals. */
  private async bothHaveServed(): Promise<void> {
    const { links } = this.context.cluster.world;
    const successor = await this.takeOver();
    links.raise({ mode: 'cut', blocks: (from, to) => [from, to].includes(successor.id) });
    for (const node of this.others) node.start();
    if (!(await this.othersElect())) return;
    links.heal();
    await this.expect('both clusters stop', () => [successor, ...this.others].every(hasStopped));
  }

  private async copyElsewhere(): Promise<void> {
    const { survivor } = this;
    survivor.crash('kill');
    const copy = await this.recover(`${survivor.id}-staging:9000`);
    survivor.start();
    const { nodes } = this.context.cluster;
    await this.expect('both the cluster and its copy have a leader', () => {
      return leads(copy) && nodes.some(leads) && !nodes.some(hasStopped);
    });
  }

  /** The operator recovers a second survivor too, and neither node has a list. */
  private async recoveredTwice(): Promise<void> {
    const first = await this.takeOver();
    const other = this.context.random.pick(this.others);
    const second = await this.recover(other.address, other);
    await this.expect('the second recovered node stops, and the first leads', () => {
      return hasStopped(second) && leads(first);
    });
  }

  /** The recorded addresses are names for the addresses that the recovered nodes advertise. */
  private recoveredTwiceByName(): Promise<void> {
    const { nodes, world } = this.context.cluster;
    for (const { id, address } of nodes) world.network.aliases.set(address, `${id}-host:9000`);
    return this.recoveredTwice();
  }

  /** Only the list of the returning nodes has the new address. */
  private successorHasMoved(): Promise<void> {
    const { survivor, others } = this;
    const moved = { id: survivor.id, address: `${survivor.id}-successor:9000` };
    const list = [moved, ...others.map(({ id, address }) => ({ id, address }))];
    for (const node of others) node.initialMembers = list;
    return this.majorityReturns(moved.address);
  }

  private async takeOver(address = this.survivor.address): Promise<SimNode> {
    for (const node of this.context.cluster.nodes) node.crash('power-loss');
    const successor = await this.recover(address);
    await this.expect('the recovered node leads', () => leads(successor), 0);
    return successor;
  }

  /** Starts a recovered node, and sometimes restarts it during its wait. */
  private async recover(address: string, node = this.survivor): Promise<SimNode> {
    const { cluster, random } = this.context;
    const recovered = await node.recoveredCopy(address);
    recovered.address = cluster.world.network.aliases.get(address) ?? address;
    recovered.start();
    if (random.chance(0.5)) {
      await cluster.wait(random.between(waitingMs));
      recovered.crash('power-loss');
      recovered.start();
    }
    return recovered;
  }

  /** Whether the others have a lasting leader. Their priorities may forbid that. */
  private async othersElect(): Promise<boolean> {
    const { cluster } = this.context;
    await cluster.wait(stepMs, () => this.others.some(leads));
    await cluster.wait(settleMs);
    return this.others.some(leads);
  }

  /** The result must come about, and must hold again after `lastsMs`. */
  private async expect(result: string, holds: () => boolean, lastsMs = settleMs): Promise<void> {
    const { cluster } = this.context;
    await cluster.wait(resultMs, holds);
    await cluster.wait(lastsMs);
    if (!holds()) cluster.world.journal.violate(rules.oneServes, `expected that ${result}`);
  }
}
