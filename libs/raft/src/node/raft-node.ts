import { findMember } from '../core/configuration.js';
import type { LogIndex, NodeId, Term } from '../core/entry.js';
import type { CoreEvent } from '../core/event.js';
import type { CoreOptions, Tuning } from '../core/options.js';
import { RaftCore } from '../core/raft-core.js';
import type { SnapshotInfo } from '../core/snapshot.js';
import type { RaftError } from '../errors.js';
import type { LocalIdentity } from '../transport/transport.js';
import { Autopilot } from './autopilot/autopilot.js';
import type { Proposed } from './calls/call.js';
import { Caller } from './calls/caller.js';
import { finishCalls } from './calls/finish-calls.js';
import { schedulerOf, systemClock } from './clock.js';
import { AddressBook } from './cluster/address-book.js';
import { AddressRecorder } from './cluster/address-recorder.js';
import { Admission } from './cluster/admission.js';
import { ClusterIdentity } from './cluster/cluster-identity.js';
import { Handover } from './cluster/handover.js';
import { Membership } from './cluster/membership.js';
import { Notes } from './cluster/notes.js';
import { PeerAddresses } from './cluster/peer-addresses.js';
import { Peers } from './cluster/peers.js';
import { RollbackWatch } from './cluster/rollback-watch.js';
import { Driver } from './driver.js';
import { LogIo } from './effects/log-io.js';
import type { DroppedEvents, RaftEvent, RunnerEvent } from './event.js';
import { type Features, FeatureSwitch } from './features/features.js';
import { mustSupport, whyTooOld } from './features/support.js';
import { Formation } from './founding/formation.js';
import { LogView } from './log-view.js';
import { readOptions, warnOfUnknown } from './mistakes.js';
import { messageOf } from '../any-error.js';
import type {
  BootstrapOptions,
  CallOptions,
  Clock,
  ProposeOptions,
  RaftNodeOptions,
  ReadOptions,
  SimulatedNodeOptions,
} from './options.js';
import { unreadinessOf } from './readiness.js';
import { release } from './release.js';
import { Replica } from './sessions/replica.js';
import type { Session, SessionOptions, SessionPlace } from './sessions/session.js';
import { Sessions } from './sessions/sessions.js';
import {
  checkedNeeds,
  checkedSettings,
  differences,
  must,
  type Reconfiguration,
  reconfigured,
  type Settings,
} from './settings.js';
import { openVolume, type OpenedVolume } from './snapshots/open-volume.js';
import { type ExportOptions, OwnSnapshots } from './snapshots/own-snapshots.js';
import {
  type RestoredVolume,
  type RestoreOptions,
  restoreVolume,
} from './snapshots/restore-volume.js';
import { skipIndexes } from './snapshots/skip-indexes.js';
import { SnapshotIo } from './snapshots/snapshot-io.js';
import type { PeerConnection, RaftStatus } from './status.js';
import { EventRing, type LaterEvents } from './watching/event-ring.js';
import { LatestWatch } from './watching/latest-watch.js';
import type { RaftMetrics } from './watching/metrics.js';
import { RepeatFilter } from './watching/repeat-filter.js';
import { type Marks, type Tap, Tapping } from './watching/tap.js';
import type { PeerTraffic } from './watching/traffic.js';
import { type Leading, whileLeading } from './while-leading.js';

const standardCore = (options: CoreOptions) => new RaftCore(options);

/** One member of a Raft cluster. It runs the core with real time, disk and network. */
export class RaftNode<Result> implements AsyncDisposable {
  readonly membership: Membership;
  /** null if it is off. */
  readonly autopilot: Autopilot | null;
  /** The entries in this node's log. */
  readonly log: LogView;
  /**
   * Resolves when the node has closed. Rejects with a RaftError `stopped` if the node had to stop because its state
   * machine threw. An unhandled rejection ends the process.
   */
  readonly closed: Promise<void>;

  private readonly clock: Clock;
  private readonly identity: ClusterIdentity;
  private readonly core: RaftCore;
  private readonly replica: Replica<Result>;
  private readonly logIo: LogIo;
  /** null on a node that keeps its whole log. */
  private readonly snapshotIo: SnapshotIo | null;
  private readonly driver: Driver<Result>;
  private readonly caller: Caller<Result>;
  private readonly sessions: Sessions<Result>;
  private readonly snapshots: OwnSnapshots;
  private readonly admission: Admission;
  private readonly formation: Formation;
  private readonly notes: Notes;
  private readonly rollbacks: RollbackWatch;
  private readonly peers: Peers;
  private readonly addresses: PeerAddresses;
  private readonly recorder: AddressRecorder;
  private readonly featureSwitch: FeatureSwitch;
  private readonly handover: Handover;
  private readonly ring: EventRing;
  private readonly tapping: Tapping;
  private readonly statuses: LatestWatch<RaftStatus>;
  private readonly closing = new AbortController();
  private failure: RaftError | null = null;
  private shuttingDown: Promise<void> | null = null;
  private settleClosed!: () => void;

  /**
   * Opens a node on its volume and starts it. With a new volume the node is blank: it does nothing until it is
   * bootstrapped or added to a cluster.
   * @throws RaftError `invalid-argument`, StorageError, and errors of the state machine when its snapshot is restored,
   * or of the transport when it cannot listen; CannotApplyError if the state machine lacks a feature of the cluster.
   * Everything that was opened is closed then.
   */
  static async open<Result>(options: RaftNodeOptions<Result>): Promise<RaftNode<Result>> {
    const { id, log, snapshots, transport } = options;
    const settings = checkedSettings(options);
    let volume = await openVolume(id, log, snapshots);
    try {
      if (snapshots !== undefined && settings.machine !== null) {
        volume = await skipIndexes(volume, options, snapshots, settings.machine);
      }
      const node = new RaftNode(options, settings, volume);
      await node.start(volume);
      return node;
    } catch (error) {
      await Promise.allSettled([transport.close(), snapshots?.close(), log.close()]);
      throw error;
    }
  }

  /** Prepares a blank volume from an exported snapshot: see `restoreVolume`. Open the node afterwards. */
  static restore(options: RestoreOptions): Promise<RestoredVolume> {
    return restoreVolume(options);
  }

  private constructor(
    private options: RaftNodeOptions<Result>,
    private settings: Settings,
    { stored, snapshot }: OpenedVolume,
  ) {
    const { id, log, snapshots, transport } = options;
    const { clock = systemClock, random = Math.random, leaseReads = false } = options;
    const { timing, elections, limits, attributes, machine, initialMembers } = settings;
    const { incarnation } = stored.identity;
    this.clock = clock;
    const now = () => clock.now();
    this.ring = new EventRing(now);
    const event = (told: CoreEvent | RunnerEvent) => this.ring.push(told);
    this.tapping = new Tapping(now, (error) =>
      event({ type: 'tap-failed', error: messageOf(error) }),
    );
    this.statuses = new LatestWatch(
      () => this.status,
      (delayMs, fire) => clock.setTimer(delayMs, fire),
    );

    const identity = new ClusterIdentity(stored.identity, attributes, log);
    identity.features = settings.features;
    const notes = new Notes(log, clock, event, stored.notes);
    const tuning = { timing, elections, limits, leaseReads };
    const { createCore = standardCore }: SimulatedNodeOptions<Result> = options;
    const core = createCore({
      ...stored,
      snapshot,
      rollback: notes.current.rollback,
      ...tuning,
      id,
      incarnation,
      random,
      now: now(),
    });
    mustSupport(id, settings, core.configuration);
    this.identity = identity;
    this.notes = notes;
    this.core = core;
    this.log = new LogView(core.log);
    this.replica = new Replica({ ...options, tell: event });
    this.logIo = new LogIo(log);
    this.snapshotIo =
      machine === null || snapshots === undefined
        ? null
        : new SnapshotIo(this.replica.snapshots(machine), snapshots, log);

    const book = new AddressBook(id, initialMembers);
    const peers = new Peers(id, transport, book, this.tapping);
    this.peers = peers;
    const driver = new Driver<Result>({
      id,
      core,
      tuning: settings,
      clock: schedulerOf(clock),
      random,
      log: this.logIo,
      snapshots: this.snapshotIo,
      replica: this.replica,
      peers,
      events: this.ring,
      node: {
        awaited: () => this.formation.awaited,
        conflict: () => this.formation.claims.conflict,
        configured: (members) => {
          peers.configure(members, core.configuration);
          this.formation.claims.configured();
          this.recorder.look();
        },
        changed: () => {
          this.rollbacks.stepped();
          this.featureSwitch.look();
          this.tapping.changed();
          this.statuses.changed();
        },
        failed: (error) => this.fail(error),
      },
    });
    const caller = new Caller(driver, clock);
    this.driver = driver;
    this.caller = caller;
    this.admission = new Admission(identity, driver, this.ring);
    this.rollbacks = new RollbackWatch(identity, core, driver, notes);
    this.sessions = new Sessions(caller, clock);
    this.snapshots = new OwnSnapshots(snapshots, core, driver, caller);
    this.handover = new Handover(core, peers, caller);
    this.featureSwitch = new FeatureSwitch({ id, program: settings, core, peers, caller, clock });
    const judgeProgram = (peer: LocalIdentity) =>
      whyTooOld(peer.nodeId, peer, core.committedConfiguration);

    this.recorder = new AddressRecorder({
      caller,
      clock,
      book,
      configuration: () => core.configuration,
      identity: () => identity.local(),
      event,
    });
    this.addresses = new PeerAddresses(book, {
      now,
      identity: () => identity.local(),
      probe: (address) => transport.probe(address),
      answered: (member) => {
        peers.answered(member);
        this.rollbacks.answered(member);
      },
      whyTooOld: judgeProgram,
      moved: () => peers.dial(),
      learned: () => this.recorder.look(),
      event,
    });
    this.membership = new Membership(caller, identity, {
      probe: (address) => transport.probe(address),
      refusalOf: (server) => this.addresses.copyRefusalOf(server),
      whyTooOld: judgeProgram,
    });
    this.formation = new Formation({
      id,
      initialMembers,
      clock,
      core,
      identity,
      transport,
      peers,
      caller,
      membership: this.membership,
      driver,
      notes,
      waitMs: settings.foundingWaitMs,
      event,
    });
    const { membership, ring: events } = this;
    this.autopilot =
      settings.autopilot &&
      new Autopilot(settings.autopilot, { core, driver, membership, events, clock });
    this.closed = new Promise((resolve, reject) => {
      this.settleClosed = () => (this.failure === null ? resolve() : reject(this.failure));
    });
  }

  /** The present state of this node, as it knows it. */
  get status(): RaftStatus {
    const { incarnation, clusterId, address } = this.identity;
    return {
      ...this.core.status(this.clock.now()),
      incarnation,
      clusterId,
      address,
      leader: this.driver.failures.leaderHint(),
      appliedIndex: this.driver.appliedIndex,
      sessions: this.replica.sessions.status,
      connections: this.peers.list(),
      copies: this.addresses.copies,
      awaited: this.formation.awaited,
    };
  }

  /**
   * Why this node is not ready, for a readiness probe; null when it is. A ready node has applied what the leader had
   * committed a moment ago, and has its vote unless it stays a learner. So the next member may be stopped.
   */
  get unreadiness(): string | null {
    const { core, driver, status } = this;
    if (this.shuttingDown !== null) return this.failure?.message ?? `${status.id} is stopping.`;
    const facts = { committed: core.committedConfiguration, stalenessMs: driver.staleness() };
    return this.formation.claims.conflict ?? unreadinessOf(status, facts);
  }

  /** The features that the cluster has switched on. */
  get features(): Features {
    return this.featureSwitch;
  }

  /** The progress of this node. Cheap enough to read after every change. */
  get marks(): Marks {
    const { lastIndex: last, durableIndex: durable, commitIndex: commit, log } = this.core;
    return { last, lastTerm: log.lastTerm, durable, commit, applied: this.driver.appliedIndex };
  }

  /** Numbers of messages by peer and type, since this node was opened. */
  get traffic(): ReadonlyMap<NodeId, PeerTraffic> {
    return this.driver.meters.traffic.byPeer();
  }

  /** Counters and histograms since this node was opened. */
  metrics(): RaftMetrics {
    const { counters } = this.options.transport;
    return { ...this.driver.metrics(), transport: counters === undefined ? null : { ...counters } };
  }

  /**
   * Makes this blank node the first voter of a new cluster. Resolves when it leads and its first entry is committed.
   * @throws RaftError `already-bootstrapped` if it has a log, belongs to a cluster, or is a member that has lost its
   * volume; `not-bootstrapped` if it has `initialMembers`, which found the cluster automatically
   */
  bootstrap(options: BootstrapOptions = {}): Promise<void> {
    return this.formation.bootstrap(options);
  }

  /**
   * Resolves when the command is committed and applied on this node. The bytes are not copied at once: do not change
   * them before the call has ended.
   * @throws RaftError, whose `outcome` says whether the command may have been applied; `key-reused` if its key was used
   * for another command
   */
  propose(command: Uint8Array, options: ProposeOptions = {}): Promise<Proposed<Result>> {
    return this.caller.propose(command, options);
  }

  /**
   * Opens a session. Each of its commands is applied exactly once (thesis §6.3). The session sends keep-alives until it
   * is closed, or this node is.
   * @throws RaftError `overloaded` if the cluster already has 10,000 sessions
   */
  openSession(options: SessionOptions = {}): Promise<Session<Result>> {
    return this.sessions.open(options);
  }

  /**
   * Continues a session that was opened here or at another node, maybe by another process. Sends nothing: if the session
   * has expired, its first call rejects.
   */
  session(place: SessionPlace): Session<Result> {
    return this.sessions.resume(place);
  }

  /**
   * Resolves with true for at most one of all calls with this key, at any node. The cluster stores a key for about 24
   * hours, and at most 100,000 keys. `raftExtensions.features` must list `once`, as it does for typed state.
   * @throws RaftError. With the outcome `unknown`, this call may have taken the key, so that no call gets true.
   */
  once(key: string, options: CallOptions = {}): Promise<boolean> {
    return this.sessions.claim(key, options, this.features);
  }

  /**
   * Starts `work` each time this node becomes the leader, after its previous work has ended. Work at a former leader may
   * still run then, so let other systems check the token. Resolves when the node closes or `signal` aborts, and the work
   * has ended. Rejects, and starts no more work, if `work` fails before its own signal aborts.
   */
  async whileLeading(
    work: (leading: Leading) => unknown,
    { signal }: { readonly signal?: AbortSignal } = {},
  ): Promise<void> {
    const ended = new AbortController();
    const signals = [this.closing.signal, ended.signal, signal ?? ended.signal];
    await whileLeading(this, work, AbortSignal.any(signals)).finally(() => ended.abort());
  }

  /**
   * Runs `query` on the state machine as soon as the state is as recent as required. `query` is synchronous, and must
   * not change the state. If it throws, the read rejects with its error.
   * @throws RaftError `stale` if the state was older than `maxStaleMs` all the time; `deadline` if no answer came in
   * time, or `minIndex` was not applied
   */
  read<T>(query: () => T, options: ReadOptions = {}): Promise<T> {
    const { caller, core, driver } = this;
    // One promise for each read, because there are many. It rejects with whatever is thrown here.
    return new Promise((resolve, reject) => {
      const terms = caller.begin(options);
      warnOfUnknown('read', options, readOptions);
      const needs = checkedNeeds(options);
      const { consistency, minIndex } = needs;
      const isOwn = consistency === 'local' || consistency === 'bounded';
      if (isOwn && (core.lastIndex === 0 || this.formation.claims.otherCluster !== null)) {
        throw driver.failures.refused(core.isBlank ? 'not-bootstrapped' : 'removed');
      }
      if (consistency === 'local' && minIndex <= driver.appliedIndex) {
        driver.meters.served('local');
        resolve(query());
      } else {
        caller.read(query, needs, terms, { resolve, reject });
      }
    });
  }

  /**
   * Resolves when this node has applied everything that was committed before the call, with the index of the last
   * applied entry.
   */
  barrier(options: CallOptions = {}): Promise<LogIndex> {
    return this.read(() => this.driver.appliedIndex, options);
  }

  /** Resolves when this node has applied the entry at `index`. */
  waitForApplied(index: LogIndex, options: CallOptions = {}): Promise<void> {
    return this.read(() => undefined, { ...options, consistency: 'local', minIndex: index });
  }

  /**
   * Transfers the leadership to `to`, or to the voter with the most recent log. Resolves when that node leads.
   * @throws RaftError `not-leader`; `transfer-failed` if this node still leads, or another one has won the election
   */
  async transferLeadership(to?: NodeId, options: CallOptions = {}): Promise<void> {
    const terms = this.caller.begin({ ...options, forward: false });
    await this.caller.order({ type: 'transfer-leadership', to: to ?? null }, terms);
  }

  /**
   * Starts an election although there may be a leader. If this node wins, the leader steps down. A pre-vote comes first,
   * so a node that cannot win does not disturb the cluster. Resolves when the election has started, with its term. Does
   * nothing on a leader. With `leaseReads`, voters refuse as long as they hear from their leader.
   * @throws RaftError `not-a-voter`, `not-bootstrapped`, `removed`, `storage-fault`
   */
  async campaign(options: CallOptions = {}): Promise<Term> {
    const terms = this.caller.begin({ ...options, forward: false });
    await this.caller.order({ type: 'campaign' }, terms);
    const { role, term } = this.core;
    return role === 'pre-candidate' ? term + 1 : term;
  }

  /**
   * Changes timing and limits at once. Values that are not given stay as they are. Use the same timing on all members,
   * because the heartbeats of a leader must fit the election timeouts of its followers.
   * @returns the settings that apply now
   * @throws RaftError `invalid-argument` with the name of a setting that is wrong or cannot be changed, or `stopped`.
   * Nothing was changed then.
   */
  reconfigure(changes: Reconfiguration): Tuning {
    if (this.shuttingDown !== null) throw this.driver.failures.stopped({ outcome: 'not-applied' });
    const options = reconfigured(this.options, changes);
    const { settings: before } = this;
    this.settings = checkedSettings(options);
    this.options = options;
    const timing = differences(before.timing, this.settings.timing);
    const limits = differences(before.limits, this.settings.limits);
    if (Object.keys({ ...timing, ...limits }).length > 0) {
      this.driver.reconfigure(this.settings);
      this.ring.push({ type: 'reconfigured', timing, limits });
    }
    return { timing: this.settings.timing, limits: this.settings.limits };
  }

  /**
   * Takes a snapshot of the present state, or of a slightly later one. Resolves when it is durable. The node also takes
   * snapshots automatically: see `Limits.snapshotEntries`. The default of `timeoutMs` is 600,000.
   * @throws RaftError `not-bootstrapped`, `invalid-argument` without a snapshot store; StorageError
   */
  snapshot(options: CallOptions = {}): Promise<SnapshotInfo> {
    return this.snapshots.take(options);
  }

  /**
   * The latest snapshot as bytes for a file. If there is none, takes one first. `RaftNode.restore` reads these bytes.
   * The snapshot stays in its store until the generator ends, so read it to its end or call `return`.
   * @throws the errors of `snapshot`
   */
  exportSnapshot(options: ExportOptions = {}): AsyncGenerator<Uint8Array> {
    return this.snapshots.export(options);
  }

  /** Yields the present status, and the new one after each change. A slow reader skips some of them. */
  watch(options: { readonly signal?: AbortSignal } = {}): AsyncIterableIterator<RaftStatus> {
    return this.statuses.read(options.signal);
  }

  /**
   * Yields the events from the `seq` in `since` on, by default from the next one. The node keeps its latest 4096 events.
   * A reader that has missed some gets a `dropped` instead.
   */
  events(
    options: { readonly signal?: AbortSignal; readonly since?: number } = {},
  ): AsyncIterableIterator<RaftEvent | DroppedEvents> {
    return this.ring.read(options.since, options.signal);
  }

  /** `seq` of the latest event. 0 before the first one. */
  get lastEventSeq(): number {
    return this.ring.lastSeq;
  }

  /** The events after a `seq`, the oldest first, at most `limit` of them. */
  eventsAfter(seq: number, limit = Infinity): LaterEvents {
    return this.ring.after(seq, limit);
  }

  /**
   * Calls `tap` for each message and change. A node has at most one tap.
   * @returns a function that removes the tap
   * @throws RaftError `invalid-argument` if there is another tap
   */
  tap(tap: Tap): () => void {
    must(!this.tapping.isOpen, 'tap', 'the only one: remove the present tap first');
    return this.tapping.open(tap);
  }

  /**
   * Transfers the leadership if possible, waits up to one second for open calls, rejects the others, and closes
   * connections and stores. Later calls reject with `stopped`. Closing a node twice is no error.
   */
  close(): Promise<void> {
    this.shuttingDown ??= this.shutDown();
    return this.shuttingDown;
  }

  /** Closes the node. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private async start({ stored, snapshot, olderTerm }: OpenedVolume): Promise<void> {
    const { hardState, base, entries, cut } = stored;
    if (cut !== undefined) this.ring.push({ type: 'torn-write-cut', ...cut });
    if (snapshot !== null && olderTerm !== undefined) {
      const { index, term } = snapshot;
      this.ring.push({ type: 'log-older-than-snapshot', logTerm: olderTerm, index, term });
    }
    if (snapshot !== null) await this.snapshotIo?.restore(snapshot);
    this.identity.address = await this.listen();
    const lastIndex = base.index + entries.length;
    this.ring.push({ type: 'started', lastIndex, term: hardState.term });
    this.compareAddress();
    this.driver.start(snapshot);
    this.formation.start();
    this.autopilot?.start();
  }

  /** Returns the address at which peers can reach this node. */
  private listen(): Promise<string> {
    const refusals = new RepeatFilter(() => this.clock.now());
    const slowHosts = new RepeatFilter(() => this.clock.now());
    return this.options.transport.listen({
      identity: () => ({ ...this.formation.identity, ...this.rollbacks.report }),
      greeted: (from, to) => {
        this.rollbacks.greeted(from);
        this.addresses.greeted(from, to);
        this.formation.greeted(from, to);
      },
      directory: this.addresses,
      received: (received) => {
        this.tapping.received(received);
        this.admission.received(received);
      },
      disconnected: (peer, reason) => {
        this.ring.push({ type: 'peer-lost', peer, reason });
        this.driver.peerDisconnected(peer);
      },
      refused: (remote, reason) => {
        this.statuses.changed();
        if (!refusals.isNew(reason)) return;
        this.ring.push({ type: 'connection-refused', remote, reason });
      },
      peerState: (id, state) => this.connectionChanged({ id, ...state }),
      slowLookup: (host) => {
        if (slowHosts.isNew(host)) this.ring.push({ type: 'slow-lookup', host });
      },
      lost: (lost) => this.tapping.lost(lost),
      fault: (event) => this.ring.push(event),
    });
  }

  /** Reports an event if the configuration has another address for this node than its transport. */
  private compareAddress(): void {
    const { id, incarnation, address: own } = this.identity;
    const member = findMember(this.core.configuration, id);
    if (member?.incarnation !== incarnation || member.address === own) return;
    this.ring.push({ type: 'address-differs', recorded: member.address, own });
  }

  private connectionChanged(connection: PeerConnection): void {
    const { id, connected, error } = connection;
    const before = this.peers.update(connection);
    this.statuses.changed();
    if (before === undefined || before.connected === connected) return;
    if (connected) this.ring.push({ type: 'peer-connected', peer: id });
    else this.ring.push({ type: 'peer-disconnected', peer: id, error });
    this.driver.connectionChanged(id, connected);
    if (this.shuttingDown !== null) this.handover.look();
  }

  private fail(error: RaftError): void {
    this.failure = error;
    this.ring.push({ type: 'failed', error: error.message });
    void this.close();
  }

  private async shutDown(): Promise<void> {
    const { core, driver, clock, settings } = this;
    this.ring.push({ type: 'stopping' });
    this.closing.abort();
    this.autopilot?.stop();
    this.formation.stop();
    this.recorder.stop();
    this.featureSwitch.stop();
    const handedOver =
      this.failure === null ? this.handover.run(settings.timing.electionMs[1]) : null;
    this.caller.close();
    this.sessions.close();
    await handedOver;
    if (this.failure === null) await finishCalls(driver.calls, core, clock);
    driver.stop();
    this.notes.stop();
    try {
      await release({ ...this.options, idle: () => this.idle() }, clock);
    } finally {
      this.ring.close();
      this.statuses.close();
      this.settleClosed();
    }
  }

  /** Resolves when the stores have no operation in progress. */
  private async idle(): Promise<void> {
    await this.logIo.idle();
    await this.snapshotIo?.idle();
  }
}
