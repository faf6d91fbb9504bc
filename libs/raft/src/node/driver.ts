import { everyMember, type Member, type PlacedConfiguration } from '../core/configuration.js';
import type { Effects } from '../core/effects.js';
import type { Entry, LogIndex, NodeId } from '../core/entry.js';
import type { CoreEvent } from '../core/event.js';
import type { Input } from '../core/input.js';
import type { Message } from '../core/message.js';
import type { Tuning } from '../core/options.js';
import type { SnapshotInfo, SnapshotMeta } from '../core/snapshot.js';
import { type FailedEntry, StorageError } from '../errors.js';
import type { Received } from '../transport/transport.js';
import { Calls } from './calls/calls.js';
import { Failures } from './calls/failures.js';
import type { DriverParts } from './driver-parts.js';
import type { DriverPort } from './driver-port.js';
import { Applier } from './effects/applier.js';
import { ApplyBrake } from './effects/apply-brake.js';
import { LogWriter } from './effects/log-writer.js';
import { Outbox } from './effects/outbox.js';
import type { RunnerEvent } from './event.js';
import { messageOf } from '../any-error.js';
import type { Applied } from '../replica/sessions/applied.js';
import { Snapshots } from './snapshots/snapshots.js';
import { ClusterClock } from '../replica/time/cluster-clock.js';
import { Meters } from './watching/meters.js';
import type { RaftMetrics } from './watching/metrics.js';

/**
 * Runs one core: passes it time, messages and requests, and performs the effects that it returns. Synchronous and
 * without promises, so that nothing happens between a step and its effects.
 */
export class Driver<Result> implements DriverPort {
  readonly meters = new Meters();
  readonly failures: Failures;
  readonly calls: Calls<Result>;
  /** null on a node that keeps its whole log. */
  readonly snapshots: Snapshots | null;
  readonly outbox: Outbox;
  private readonly writer: LogWriter;
  private readonly applier: Applier;
  private readonly brake: ApplyBrake;
  private readonly clusterClock: ClusterClock;
  private currentTuning: Tuning;
  /** The values of the core at the last `follow`. */
  private configuration: PlacedConfiguration | null = null;
  private leaving: readonly Member[] = [];
  private leader: NodeId | null = null;
  private running = false;
  private timerAt = Infinity;
  private cancelTimer: (() => void) | undefined;

  constructor(private readonly parts: DriverParts<Result>) {
    const { id, core, tuning, clock, random, log, snapshots, node } = parts;
    this.currentTuning = tuning;
    this.failures = new Failures(id, core, node);
    this.calls = new Calls(this, clock, Math.floor(random() * 2 ** 40));
    this.outbox = new Outbox(this, clock);
    this.writer = new LogWriter(log, this, clock);
    this.applier = new Applier(this, clock);
    this.brake = new ApplyBrake(this, this.applier);
    this.snapshots = snapshots && new Snapshots(snapshots, this, this.writer, clock);
    this.clusterClock = new ClusterClock(this, parts);
  }

  get tuning(): Tuning {
    return this.currentTuning;
  }

  get appliedIndex(): LogIndex {
    return this.applier.appliedIndex;
  }

  metrics(): Omit<RaftMetrics, 'transport'> {
    return this.meters.read({
      openCalls: this.calls.size,
      heldMessages: this.outbox.size,
      unapplied: this.applier.waiting,
    });
  }

  /**
   * Starts the core. It first applies the entries that are known to be committed.
   * @param restored the snapshot from which the state machine was restored
   */
  start(restored: SnapshotInfo | null): void {
    this.running = true;
    if (restored !== null) this.snapshots?.restored(restored);
    this.step({ type: 'tick' });
    this.brake.started();
  }

  /** Rejects all open calls. The driver does nothing afterwards. */
  stop(cause?: unknown): void {
    this.running = false;
    this.cancelTimer?.();
    this.writer.stop();
    this.outbox.stop();
    this.applier.stop();
    this.clusterClock.stop();
    this.snapshots?.stop(this.failures.stopped({ outcome: 'unknown' }, cause));
    this.calls.stop(cause);
  }

  /** Changes timing and limits, which the caller has checked. */
  reconfigure(tuning: Tuning): void {
    this.currentTuning = tuning;
    this.writer.stallMsChanged();
    this.step({ type: 'reconfigure', timing: tuning.timing, limits: tuning.limits });
  }

  // --- from the peers ------------------------------------------------------------------------------

  receive({
    from,
    incarnation,
    message,
  }: Pick<Received, 'from' | 'incarnation' | 'message'>): void {
    this.meters.traffic.received(from, message.type);
    this.step({ type: 'message', from, incarnation, message });
  }

  /** The connection that brought this peer's requests closed: the peer may have failed. */
  peerDisconnected(peer: NodeId): void {
    this.step({ type: 'peer-disconnected', peer });
  }

  /** The connection for this node's requests to the peer has opened or closed. */
  connectionChanged(peer: NodeId, connected: boolean): void {
    this.step({ type: 'connection-changed', peer, connected });
    if (!connected) this.calls.connectionLost(peer);
    else if (peer === this.leaderId) this.calls.leaderFound(peer);
  }

  // --- for the parts of the driver -----------------------------------------------------------------

  step(input: Input): void {
    if (!this.running) return;
    const { core, clock } = this.parts;
    try {
      this.perform(core.step(clock.now(), input, clock.wall()));
    } catch (cause) {
      this.fail('a step of the core', cause);
    }
  }

  send(to: NodeId, message: Message): void {
    if (this.brake.delays(to, message)) return;
    this.meters.traffic.sent(to, message.type);
    this.parts.peers.send(to, message);
  }

  tell(event: CoreEvent | RunnerEvent): void {
    this.meters.event(event, this.parts.clock.now());
    this.parts.events.push(event);
  }

  fail(what: string, cause: unknown, entry?: FailedEntry): void {
    const error = this.failures.fatal(what, cause, entry);
    this.stop(error);
    this.parts.node.failed(error);
  }

  get leaderId(): NodeId | null {
    return this.parts.core.leader;
  }

  get isLeaderReachable(): boolean {
    const { leaderId: leader, parts } = this;
    return leader !== null && (leader === parts.id || parts.peers.isConnected(leader));
  }

  get isLeaderCutOff(): boolean {
    return this.leaderId !== null && !this.isLeaderReachable;
  }

  get awaitsCluster(): boolean {
    return this.parts.node.awaited() !== null;
  }

  staleness(): number {
    const { core, clock } = this.parts;
    return core.staleness(clock.now(), clock.wall(), this.appliedIndex);
  }

  // --- from the log writer -------------------------------------------------------------------------

  persisted(write: number): void {
    this.outbox.release(write);
    this.step({ type: 'persisted', write });
  }

  persistFailed(write: number, error: unknown): void {
    this.tell({ type: 'write-failed', error: messageOf(error) });
    const isFull = error instanceof StorageError && error.code === 'full';
    this.step({ type: 'persist-failed', write, fault: isFull ? 'full' : 'failed' });
  }

  diskStalled(ms: number): void {
    this.tell({ type: 'disk-stalled', ms });
    this.step({ type: 'disk-stalled' });
  }

  diskRecovered(ms: number): void {
    this.tell({ type: 'disk-recovered', ms });
  }

  // --- from the applier and the snapshots ----------------------------------------------------------

  apply(entry: Entry): void {
    let applied: Applied<Result>;
    try {
      applied = this.parts.replica.apply(entry);
    } catch (cause) {
      const { index, term } = entry;
      this.fail(`the state machine at entry ${index} of term ${term}`, cause, { index, term });
      return;
    }
    this.meters.applied(entry);
    this.snapshots?.applied(entry);
    this.calls.applied(entry, applied);
    this.clusterClock.applied(entry);
  }

  advanced(): void {
    // The core keeps only two reports of the leader's commit index, so it must see each advance.
    this.staleness();
    this.calls.advanced(this.appliedIndex);
    this.snapshots?.advanced();
    this.brake.advanced();
    this.clusterClock.schedule();
    this.parts.node.changed();
  }

  snapshotMeta(): SnapshotMeta {
    return this.parts.core.snapshotMeta(this.appliedIndex);
  }

  get snapshotTurn(): number {
    const { members } = this.parts.core.configuration;
    const place = members.findIndex(({ id }) => id === this.parts.id);
    return place < 0 ? 0 : place / members.length;
  }

  get neverReplayUpTo(): LogIndex {
    return this.parts.replica.extensions.neverReplayUpTo ?? 0;
  }

  holdState(): void {
    this.applier.hold();
  }

  stateRestored({ index, configuration }: SnapshotInfo): void {
    this.parts.replica.restored(configuration);
    this.calls.restored(index);
    this.clusterClock.restart();
    this.applier.resumeAt(index);
    this.tell({ type: 'snapshot-restored', index });
  }

  // --- effects of the core -------------------------------------------------------------------------

  private perform({ write, messages, snapshots, answers, committed, events }: Effects): void {
    // Messages first, because the peers' disks take longer to reach than this node's (thesis §10.2.1).
    this.outbox.post(messages);
    if (write !== null) this.writer.append(write);
    for (const event of events) this.tell(event);
    for (const task of snapshots) this.snapshots?.perform(task);
    // Answers before entries, because an entry that is applied now may be the one that a call waits for.
    for (const answer of answers) {
      this.clusterClock.answer(answer);
      this.calls.answer(answer);
    }
    this.meters.committed(committed);
    this.applier.push(committed);
    this.calls.stepped();
    this.follow();
  }

  /** Reacts to changes of the core's configuration, leader and deadline. */
  private follow(): void {
    const { core, node } = this.parts;
    if (!this.running) return;
    if (core.configuration !== this.configuration || core.leaving !== this.leaving) {
      this.configuration = core.configuration;
      this.leaving = core.leaving;
      node.configured([...everyMember(core.configuration), ...core.leaving]);
    }
    if (core.leader !== this.leader) {
      this.leader = core.leader;
      if (core.leader === null) this.calls.retry();
      else if (this.isLeaderReachable) this.calls.leaderFound(core.leader);
    }
    this.clusterClock.measure();
    this.setTimer();
    node.changed();
  }

  /** A later deadline leaves the timer unchanged, because every heartbeat moves the deadline. */
  private setTimer(): void {
    const { core, clock } = this.parts;
    const deadline = core.nextDeadline();
    if (deadline >= this.timerAt) return;
    this.cancelTimer?.();
    this.timerAt = deadline;
    const delayMs = Math.max(0, deadline - clock.now());
    this.cancelTimer = clock.setTimer(delayMs, () => {
      // After a pause of the process, messages that have arrived meanwhile are read before the core gets the new time.
      clock.soon(() => this.tick());
    });
  }

  private tick(): void {
    const { core, clock } = this.parts;
    this.cancelTimer?.();
    this.timerAt = Infinity;
    if (!this.running) return;
    if (core.nextDeadline() <= clock.now()) this.step({ type: 'tick' });
    else this.setTimer();
  }
}
