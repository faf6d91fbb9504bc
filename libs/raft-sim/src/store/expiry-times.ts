import { rules } from '../oracles/rules.js';
import type { Cluster } from '../world/cluster.js';
import type { Model, Ttl } from './model.js';

/** The most by which a simulated clock is fast or slow. */
const drift = 0.05;
/** How late an expiry may be, and how much each change of the leader may add. */
const lateMs = 1000;
const sampleMs = 100;

/** Compares the ends of keys and leases with virtual time, which no node knows. */
export class ExpiryTimes {
  /** The time during which a leader committed without delay, less what changes of the leader may cost. */
  private stableMs = 0;
  private previous = { term: 0, lastIndex: 0, isTransferring: false };
  private readonly commands = new Map<number, { sentAt: number; stableMs: number }>();

  constructor(
    private readonly cluster: Cluster,
    private readonly model: Model,
  ) {
    this.sample();
  }

  committed(index: number, sentAt: number): void {
    this.commands.set(index, { sentAt, stableMs: this.stableMs });
  }

  expired(what: string, { ms, index }: Ttl): void {
    const { journal } = this.cluster.world;
    journal.counts.expiries++;
    const livedMs = journal.now - (this.commands.get(index)?.sentAt ?? 0);
    if (livedMs * (1 + drift) >= ms) return;
    journal.violate(
      rules.neverEarly,
      `${what} got ${ms} ms at entry ${index}, and expired ${livedMs.toFixed(0)} ms after that was sent`,
    );
  }

  private sample(): void {
    this.measure();
    for (const [key, { ttl }] of this.model.keys) if (ttl) this.checkAge(`the key ${key}`, ttl);
    for (const [id, { ttl }] of this.model.leases) this.checkAge(`the lease ${id}`, ttl);
    this.cluster.world.timeline.after(sampleMs, () => this.sample());
  }

  private measure(): void {
    const leader = this.cluster.leader();
    if (leader === undefined) return;
    const { previous } = this;
    const { core, lifetime, raft } = leader;
    const { term, lastIndex } = core;
    const isTransferring = core.status(lifetime.now).transferTo !== null;
    const wasAwake =
      lifetime.isAwake && this.cluster.world.timeline.now - lifetime.awakeSince >= sampleMs;
    const hasCommitted = raft.marks.applied >= previous.lastIndex && !previous.isTransferring;
    if (term !== previous.term) this.stableMs -= lateMs;
    else if (wasAwake && hasCommitted) this.stableMs += sampleMs * (1 - drift);
    this.previous = { term, lastIndex, isTransferring };
  }

  private checkAge(what: string, { ms, index }: Ttl): void {
    const ageMs = this.stableMs - (this.commands.get(index)?.stableMs ?? 0);
    if (ageMs <= ms + lateMs) return;
    this.cluster.world.journal.violate(
      rules.expiresInTime,
      `${what} got ${ms} ms at entry ${index}, and exists after ${ageMs.toFixed(0)} ms with a stable leader`,
    );
  }
}
