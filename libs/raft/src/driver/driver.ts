import { messageOf } from '../any-error.js';
import { everyMember, type Member, type PlacedConfiguration } from '../core/configuration.js';
import type { Effects } from '../core/effects.js';
import type { Entry, LogIndex, NodeId } from '../core/entry.js';
import type { CoreEvent } from '../core/event.js';
import type { Input } from '../core/input.js';
import type { Message } from '../core/message.js';
import type { Tuning } from '../core/options.js';
import type { RaftCore } from '../core/raft-core.js';
import type { SnapshotInfo } from '../core/snapshot.js';
import type { RaftError } from '../errors.js';
import type { Applied } from '../replica/sessions/applied.js';
import { failureAt, type Replica } from '../replica/sessions/replica.js';
import { ClusterClock } from './cluster-clock.js';
import type { LogStore } from '../storage/log-store.js';
import type { Received } from '../transport/transport.js';
import { Calls } from './calls/calls.js';
import { Failures, type ServingObstacles } from './calls/failures.js';
import { hasRealTimers, sleep, type Scheduler } from './clock.js';
import type { NodeContext } from './context.js';
import { Applier, ApplyBrake } from './effects/applier.js';
import { LogWriter } from './effects/log-writer.js';
import { Outbox } from './effects/outbox.js';
import type { RunnerEvent } from './event.js';
import type { SnapshotOptions } from './snapshots/snapshot-taker.js';
import { Snapshots } from './snapshots/snapshots.js';
import type { EventRing } from './observability/event-ring.js';
import { Meters } from './observability/meters.js';
import type { RaftMetrics } from './observability/metrics.js';

/** How long a closing node waits for its open calls, and how often it checks them, in milliseconds. */
const finishMs = 1000;
const finishCheckMs = 5;

/** What a driver runs, and the disk, network and time that it uses. */
interface DriverOptions<Result> {
  readonly id: NodeId;
  readonly core: RaftCore;
  readonly replica: Replica<Result>;
  readonly tuning: Tuning;
  readonly clock: Scheduler;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly log: LogStore;
  /** null on a node without a snapshot store, which keeps its whole log. */
  readonly snapshots: SnapshotOptions | null;
  readonly peers: { send(to: NodeId, message: Message): void; isConnected(id: NodeId): boolean };
  readonly events: Pick<EventRing, 'push'>;
  readonly node: DriverOwner;
}

/** The node that a driver belongs to. */
export interface DriverOwner extends ServingObstacles {
  /** The node needs connections to these peers: the members, and removed members with which it still exchanges messages. */
  configured(peers: readonly Member[]): void;
  /** The status may have changed. */
  changed(): void;
  /** The driver has stopped because of this error. */
  failed(error: RaftError): void;
}

/**
 * The boundary of the core. Every input reaches the core through `step`, and every effect leaves it through `perform`.
 * Both are synchronous, so that nothing happens between a step and its effects. Work on the disk ends later, and its
 * result is a new input.
 */
export class Driver<Result = unknown> implements NodeContext {
  readonly id: NodeId;
  readonly core: RaftCore;
  readonly replica: Replica<Result>;
  readonly clock: Scheduler;
  readonly meters = new Meters();
  readonly failures: Failures;
  readonly calls: Calls<Result>;
  /** null on a node that keeps its whole log. */
  readonly snapshots: Snapshots | null;
  readonly outbox: Outbox;
  /** The log was deleted or replaced. Only a restart resets this. */
  isVolumeLost = false;
  private readonly log: LogStore;
  private readonly peers: DriverOptions<Result>['peers'];
  private readonly events: DriverOptions<Result>['events'];
  private readonly node: DriverOwner;
  private readonly writer: LogWriter;
  private readonly applier: Applier;
  private readonly brake: ApplyBrake;
  private readonly clusterClock: ClusterClock;
  private currentTuning: Tuning;
  /** The values of the core at the last `follow`. */
  private configuration: PlacedConfiguration | null = null;
  private leaving: readonly Member[] = [];
  private leader: NodeId | null = null;
  /** The peers that the node was last given. */
  private linked: readonly Member[] = [];
  /** The part of `linked` that is kept only for responses. */
  private removedPeers: readonly Member[] = [];
  private running = false;
  private timerAt = Infinity;
  private stopWatchingLog: (() => void) | undefined;
  private cancelTimer: (() => void) | undefined;

  constructor(options: DriverOptions<Result>) {
    const { id, core, replica, tuning, clock, random, log, snapshots, peers, events, node } =
      options;
    this.id = id;
    this.core = core;
    this.replica = replica;
    this.clock = clock;
    this.log = log;
    this.peers = peers;
    this.events = events;
    this.node = node;
    this.currentTuning = tuning;
    this.applier = new Applier(
      { apply: (entry) => this.apply(entry), advanced: () => this.advanced() },
      clock,
    );
    this.failures = new Failures(id, core, node, this.applier);
    this.calls = new Calls(this, clock, Math.floor(random() * 2 ** 40));
    this.outbox = new Outbox(this, clock);
    this.writer = new LogWriter(log, this, this.outbox, clock);
    this.brake = new ApplyBrake(this, this.applier);
    this.snapshots =
      snapshots &&
      new Snapshots(snapshots, this, this.writer, log, this.applier, (snapshot) =>
        this.stateRestored(snapshot),
      );
    this.clusterClock = new ClusterClock(this, () => this.calls.newId());
  }

  get tuning(): Tuning {
    return this.currentTuning;
  }

  get appliedIndex(): LogIndex {
    return this.applier.appliedIndex;
  }

  get waitsForSnapshot(): boolean {
    return this.applier.waitsForSnapshot;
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
    this.stopWatchingLog = this.log.watchForLoss?.((reason) => this.volumeLost(reason));
    this.snapshots?.taker.watchStore();
    if (restored !== null) this.stateRestored(restored);
    this.applier.isStarting = true;
    this.step({ type: 'tick' });
    this.applier.isStarting = false;
    this.brake.started();
  }

  /** Resolves when all calls have ended, when there is no leader to complete them, or after one second. */
  async finishCalls(): Promise<void> {
    const { calls, core, clock } = this;
    const deadline = clock.now() + finishMs;
    while (calls.size > 0 && core.leader !== null && clock.now() < deadline) {
      // The leader may hand over to this node meanwhile. If it left as a candidate, its voters would wait an election timeout.
      do await sleep(clock, finishCheckMs);
      while (core.role === 'candidate' && clock.now() < deadline);
    }
  }

  /** Rejects all open calls. The driver does nothing afterwards. */
  stop(cause?: unknown): void {
    this.running = false;
    this.cancelTimer?.();
    this.stopWatchingLog?.();
    this.writer.stop();
    this.outbox.stop();
    this.applier.stop();
    this.clusterClock.stop();
    this.snapshots?.stop(this.failures.stopped({ outcome: 'unknown' }, cause));
    this.calls.stop(cause);
  }

  /** Call this after `stop`. Resolves when the stores have no operation in progress. */
  async idle(): Promise<void> {
    await this.writer.idle();
    await this.snapshots?.idle();
  }

  /** Changes timing and limits, which the caller has checked. */
  reconfigure(tuning: Tuning): void {
    this.currentTuning = tuning;
    this.writer.stallMsChanged();
    this.step({ type: 'reconfigure', timing: tuning.timing, limits: tuning.limits });
  }

  async isVolumeInPlace(): Promise<boolean> {
    for (const store of [this.log, this.snapshots?.options.store]) {
      if ((await store?.isInPlace?.()) === false) return false;
    }
    return true;
  }

  private volumeLost(reason: string): void {
    this.isVolumeLost = true;
    this.writer.failPermanently();
    this.snapshots?.volumeLost(this.failures.refused('storage-fault'));
    this.tell({ type: 'volume-lost', reason });
  }

  // --- inputs and effects of the core --------------------------------------------------------------

  step(input: Input): void {
    if (!this.running) return;
    const { core, clock } = this;
    try {
      this.perform(core.step(clock.now(), input, clock.wall()));
    } catch (cause) {
      this.fail('a step of the core', cause);
    }
  }

  private perform({ write, messages, snapshots, answers, committed, events }: Effects): void {
    // An event gets its time here, which must precede that of the messages that it causes.
    for (const event of events) this.tell(event);
    // Messages before the write, because the peers' disks take longer to reach than this node's (thesis §10.2.1).
    this.outbox.post(messages);
    if (write !== null) this.writer.append(write);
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
    const { core, node } = this;
    if (!this.running) return;
    this.followPeers();
    if (core.leader !== this.leader) {
      this.leader = core.leader;
      if (core.leader === null) this.calls.retry();
      else if (this.isLeaderReachable) this.calls.leaderFound(core.leader);
    }
    this.clusterClock.measure();
    this.setTimer();
    node.changed();
  }

  private followPeers(): void {
    const { configuration, leaving } = this.core;
    const isSame = configuration === this.configuration && leaving === this.leaving;
    if (isSame && this.removedPeers.every(this.needsLink)) return;
    this.configuration = configuration;
    this.leaving = leaving;
    const members = [...everyMember(configuration), ...leaving];
    const removed = this.linked.filter(({ id }) => !members.some((member) => member.id === id));
    this.removedPeers = removed.filter(this.needsLink);
    this.linked = [...members, ...this.removedPeers];
    this.node.configured(this.linked);
  }

  /**
   * A response returns on the connection of its request, so a removed leader stays a peer while it may still respond. And a leader
   * that steps down keeps its peers until it knows the next leader, because closing would drop its last messages.
   */
  private readonly needsLink = ({ id }: Member): boolean =>
    this.core.leader === null || id === this.core.leader || this.calls.awaitsAnswerFrom(id);

  /** A later deadline leaves the timer unchanged, because every heartbeat moves the deadline. */
  private setTimer(): void {
    const { core, clock } = this;
    const deadline = core.nextDeadline();
    if (deadline >= this.timerAt) return;
    this.cancelTimer?.();
    this.timerAt = deadline;
    const delayMs = Math.max(0, deadline - clock.now());
    const dueAt = hasRealTimers() ? clock.now() + delayMs : Infinity;
    this.cancelTimer = clock.setTimer(delayMs, () => {
      // After a pause of the process, messages that have arrived meanwhile are read before the core gets the new time.
      clock.soon(() => this.tick(dueAt));
    });
  }

  private tick(dueAt: number): void {
    const { core, clock } = this;
    this.cancelTimer?.();
    this.timerAt = Infinity;
    if (!this.running) return;
    this.meters.ticked(clock.now() - dueAt, this.tuning.timing);
    // Otherwise an idle node would seem as stale as its last entry while it applies the next one.
    this.staleness();
    if (core.nextDeadline() <= clock.now()) this.step({ type: 'tick' });
    else this.setTimer();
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

  send(to: NodeId, message: Message): void {
    if (this.brake.delays(to, message)) return;
    this.meters.traffic.sent(to, message.type);
    this.peers.send(to, message);
  }

  tell(event: CoreEvent | RunnerEvent): void {
    this.meters.event(event, this.clock.now());
    this.events.push(event);
  }

  fail(what: string, cause: unknown): void {
    this.stopWith(this.failures.fatal(`${what} threw: ${messageOf(cause)}`, cause));
  }

  private stopWith(error: RaftError): void {
    this.stop(error);
    this.node.failed(error);
  }

  get leaderId(): NodeId | null {
    return this.core.leader;
  }

  get isLeaderReachable(): boolean {
    const { leader } = this.core;
    return leader !== null && (leader === this.id || this.peers.isConnected(leader));
  }

  get isLeaderCutOff(): boolean {
    return this.leaderId !== null && !this.isLeaderReachable;
  }

  get awaitsCluster(): boolean {
    return this.node.awaited() !== null;
  }

  get hasLeft(): boolean {
    return this.core.isRemoved && this.appliedIndex >= this.core.commitIndex;
  }

  staleness(): number {
    const { core, clock } = this;
    return core.staleness(clock.now(), clock.wall(), this.appliedIndex);
  }

  // --- from the applier and the snapshots ----------------------------------------------------------

  private apply(entry: Entry): void {
    let applied: Applied<Result>;
    try {
      applied = this.replica.apply(entry);
    } catch (cause) {
      const { index, term } = entry;
      const reason = failureAt(entry, cause, this.replica.skipCommands);
      this.stopWith(this.failures.fatal(reason, cause, { index, term }));
      return;
    }
    this.meters.applied(entry);
    this.snapshots?.taker.applied(entry);
    this.calls.applied(entry, applied);
    this.clusterClock.applied(entry);
    this.snapshots?.scanner.applied(entry.index);
  }

  private advanced(): void {
    // The core keeps only two reports of the leader's commit index, so it must see each advance.
    this.staleness();
    this.calls.advanced(this.appliedIndex);
    this.snapshots?.taker.advanced();
    this.brake.advanced();
    this.clusterClock.schedule();
    this.node.changed();
  }

  private stateRestored(snapshot: SnapshotInfo): void {
    const { index, configuration } = snapshot;
    this.replica.restored(configuration);
    this.calls.restored(index, snapshot.term);
    this.clusterClock.restart();
    this.applier.resumeAt(index);
    this.tell({ type: 'snapshot-restored', index });
    this.snapshots?.taker.restored(snapshot);
  }
}
