import type { MembershipChanges } from '@quorate/raft';
import { findMember, isQuorum, isVoter } from '@quorate/raft/internals';
import { type FaultContext, victim } from '../faults/fault.js';
import type { Span } from '../time/random.js';
import type { Process } from '../world/world.js';

/** Longer than for clients, because the probe of a new member may be slow. */
const options = { timeoutMs: 5000 };
/** Between two changes, and between the end and the start of a process. */
const pauseMs: Span = [0, 800];
const checkMs = 10;
/** A member that lacks more entries is still catching up, and a change may rightly have to wait for it. */
const maxLagEntries = 10;
/** The chance of each further node to be part of a change. */
const togetherChance = 0.3;

/** Takes the place of the faults: makes one planned change after another, and always leaves a majority running. */
export class Operator {
  protected isOver = false;

  constructor(protected readonly context: FaultContext) {}

  start(): void {
    void this.work();
  }

  /** Starts no more changes. When the last change has ended, the administrator restores the membership. */
  heal(): void {
    this.isOver = true;
    this.context.cluster.world.oracles.delays.stop();
  }

  private async work(): Promise<void> {
    const { administrator } = this.context;
    await this.until(() => administrator.isMembershipRestored && this.isSettled);
    if (this.isOver) return;
    administrator.isPaused = true;
    await this.makeChanges();
    administrator.isPaused = false;
  }

  protected async makeChanges(): Promise<void> {
    const { cluster, random } = this.context;
    cluster.world.oracles.delays.start(cluster.world);
    while (!this.isOver) {
      const kind = random.pick(['members', 'members', 'transfer', 'restart'] as const);
      if (kind === 'members') await this.changeMembers();
      else if (kind === 'transfer') await this.transfer();
      else await this.restart();
      await this.sleep(random.early(pauseMs));
      await this.until(() => this.isOver || this.isSettled);
    }
  }

  /** Whether the last change is complete, and all members keep up with the leader. */
  private get isSettled(): boolean {
    const { cluster } = this.context;
    const { index, members, outgoing } = cluster.committed;
    const leader = cluster.leader();
    if (leader?.core.configuration.index !== index || outgoing !== null) return false;
    return members.every(({ id }) => {
      const core = cluster.node(id)?.process?.core;
      return core?.leader === leader.id && leader.core.lastIndex - core.lastIndex <= maxLagEntries;
    });
  }

  private async changeMembers(): Promise<void> {
    const { cluster, random } = this.context;
    const { committed, nodes } = cluster;
    const chosen = [...new Set([victim(this.context), ...random.some(nodes, togetherChance)])];
    const members = chosen.map(({ id }) => id).filter((id) => findMember(committed, id));
    const absent = nodes.filter(({ id }) => !findMember(committed, id));
    const remove = random.some(members, 0.5);
    const staying = members.filter((id) => !remove.includes(id));
    const changes: MembershipChanges = {
      add: random.some(absent, 0.7).map(({ id, address }) => ({ id, address })),
      promote: staying.filter((id) => !isVoter(committed, id)),
      demote: staying.filter((id) => isVoter(committed, id)),
      remove,
    };
    const asked = random.pick(cluster.running().filter(({ id }) => findMember(committed, id)));
    await this.order(asked, `change ${JSON.stringify(changes)}`, (raft) =>
      raft.membership.change(changes, options),
    );
  }

  protected async transfer(): Promise<void> {
    const { cluster, random } = this.context;
    const leader = cluster.leader();
    const to = random.chance(0.5) ? undefined : random.pick(cluster.nodes).id;
    if (leader === undefined) return;
    await this.order(leader, 'transfer', (raft) => raft.transferLeadership(to, options));
  }

  private async restart(): Promise<void> {
    const { cluster, random } = this.context;
    const node = victim(this.context);
    const isSpare = isQuorum(cluster.committed, ({ id }) => id !== node.id);
    if (!isSpare || !findMember(cluster.committed, node.id)) return;
    const { lifetime } = node;
    node.shutDown();
    // The end of the run may start the next process between two checks.
    await this.until(() => lifetime?.isAlive !== true);
    await this.sleep(random.early(pauseMs));
    node.start();
  }

  protected order(
    process: Process,
    name: string,
    call: (raft: Process['raft']) => Promise<unknown>,
  ): Promise<boolean> {
    const { caller } = this.context;
    return new Promise((ended) =>
      caller.order(process, name, options, () => call(process.raft), ended),
    );
  }

  private async until(holds: () => boolean): Promise<void> {
    while (!holds()) await this.sleep(checkMs);
  }

  protected sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.context.cluster.world.timeline.after(ms, resolve));
  }
}
