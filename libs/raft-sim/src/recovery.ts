import type { Administrator } from './load/administrator.js';
import type { Load } from './load/client.js';
import { rules } from './oracles/rules.js';
import type { Cluster } from './world/cluster.js';

/**
 * Limits for each step of the recovery. A node with a slow disk applies its entries one by one before it can
 * serve.
 */
const startMs = 5000;
const formMs = 20_000;
const serveMs = 20_000;
const agreeMs = 5000;
const retryMs = 50;

/**
 * Checks liveness at the end of a run, when all faults are healed (paper §5.6). Every node must be a voter
 * again, serve a write and a read, have its features switched on, and have applied the same log. Each step returns null, or what is missing
 * after its time limit.
 */
export class Recovery {
  constructor(
    private readonly cluster: Cluster,
    private readonly administrator: Administrator,
    private readonly load: Load,
  ) {}

  async run(): Promise<string | null> {
    return (
      (await this.form()) ?? (await this.serve()) ?? (await this.switchOn()) ?? (await this.agree())
    );
  }

  /** Heals the links after a trial, and waits until the cluster works again. @returns whether no rule is broken */
  async afterTrial(): Promise<boolean> {
    const { cluster } = this;
    const { links, journal } = cluster.world;
    links.heal();
    await cluster.wait(startMs, () => cluster.nodes.every(({ process }) => process !== null));
    const missing = await this.run();
    if (missing !== null) journal.violate(rules.liveness, missing);
    return journal.violation === null;
  }

  private async form(): Promise<string | null> {
    const { cluster, administrator } = this;
    const isFormed = () =>
      administrator.isMembershipRestored &&
      cluster.areAddressesCommitted &&
      cluster.leader() !== undefined;
    let formed = await this.within(formMs, isFormed);
    // With the smallest limits and a slow disk, a follower copies only a few entries a second.
    for (let before = Infinity; !formed && this.missingEntries() < before;) {
      before = this.missingEntries();
      formed = await this.within(agreeMs, isFormed);
    }
    if (formed) return null;
    const members = cluster.committed.members.map(
      ({ id, role, incarnation, address }) => `${id} (${incarnation}) ${role} at ${address}`,
    );
    return `after more than ${formMs} ms, the leader is ${this.leaderInWords()} and the members are: ${members.join(', ') || 'none'}`;
  }

  /** How far all nodes together are behind the longest log. */
  private missingEntries(): number {
    const lengths = this.cluster.running().map(({ core }) => core.lastIndex);
    return lengths.reduce((sum, length) => sum + Math.max(...lengths) - length, 0);
  }

  private async serve(): Promise<string | null> {
    const { cluster, load } = this;
    const missing = new Set<string>();
    // Earlier calls may still use up the limits, so a refused call is repeated.
    const repeatUntilDone = (name: string, call: (ended: (succeeded: boolean) => void) => void) => {
      missing.add(name);
      call((succeeded) => {
        if (succeeded) missing.delete(name);
        else cluster.world.timeline.after(retryMs, () => repeatUntilDone(name, call));
      });
    };
    for (const process of cluster.running()) {
      repeatUntilDone(`write at ${process.id}`, (ended) => load.write(process, ended));
      repeatUntilDone(`read at ${process.id}`, (ended) => load.read(process, ended));
    }
    if (await this.within(serveMs, () => missing.size === 0)) return null;
    return `after ${serveMs} ms, these calls have not succeeded: ${[...missing].join(', ')}`;
  }

  private async switchOn(): Promise<string | null> {
    const waiting = () =>
      this.cluster.running().flatMap(({ raft }) => raft.features.status.waiting);
    if (await this.within(formMs, () => waiting().length === 0)) return null;
    const names = new Set(waiting().map(({ feature }) => feature));
    return `after ${formMs} ms, these features are still disabled: ${[...names].join(', ')}`;
  }

  private async agree(): Promise<string | null> {
    const { cluster } = this;
    const isEqual = () => {
      const last = cluster.leader()?.core.lastIndex;
      return cluster.running().every(({ raft, core }) => {
        return raft.marks.applied === last && core.commitIndex === last && core.lastIndex === last;
      });
    };
    if (await this.within(agreeMs, isEqual)) return null;
    const states = cluster
      .running()
      .map(({ id, core, raft }) => `${id} at ${raft.marks.applied} of ${core.lastIndex}`);
    return `after ${agreeMs} ms, the leader is ${this.leaderInWords()}, and the nodes have applied: ${states.join(', ')}`;
  }

  private leaderInWords(): string {
    return this.cluster.leader()?.id ?? 'unknown';
  }

  /** Advances the time until the condition holds. @returns false if it does not hold in time */
  private async within(timeoutMs: number, holds: () => boolean): Promise<boolean> {
    const { timeline, journal } = this.cluster.world;
    const end = timeline.now + timeoutMs;
    const isBroken = () => journal.violation !== null;
    while (timeline.now < end && !isBroken() && !holds()) {
      await timeline.runUntil(Math.min(end, timeline.now + 50), isBroken);
    }
    return isBroken() || holds();
  }
}
