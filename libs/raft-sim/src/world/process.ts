import type {
  CoreEvent,
  Elections,
  HelloTarget,
  InitialMember,
  LocalIdentity,
  LogStore,
  NodeId,
  ProtocolRange,
  Received,
  RunnerEvent,
  SnapshotStore,
} from '@quorate/raft';
import {
  Admission,
  type Call,
  type CallTerms,
  ClusterIdentity,
  type Driver,
  type DriverParts,
  Notes,
  type OpenedVolume,
  type PeerDirectory,
  type RaftCore,
  type Reply,
  RollbackWatch,
  type SnapshotMachine,
} from '@quorate/raft/internals';
import { rules } from '../oracles/rules.js';
import type { Subject } from '../oracles/subject.js';
import type { Random } from '../time/random.js';
import { describeStep } from '../story-lines.js';
import { Addresses } from './addresses.js';
import type { Host, Port } from './connection.js';
import { Forming } from './forming.js';
import type { Ledger, Observation } from './ledger.js';
import type { SimReplica } from './sim-replica.js';
import type { Lifetime } from './lifetime.js';
import { SimLogIo, SimSnapshotIo } from './sim-stores.js';
import type { ProcessWatch } from './spectator.js';
import type { Volume } from './volume.js';
import { WatchedCore } from './watched-core.js';
import type { World } from './world.js';

export interface ProcessOptions {
  readonly id: NodeId;
  readonly elections: Elections;
  readonly lifetime: Lifetime;
  readonly log: LogStore;
  readonly snapshots: SnapshotStore;
  /** What the stores contained when they were opened. */
  readonly opened: OpenedVolume;
  /** Restored from the snapshot. */
  readonly replica: SimReplica;
  readonly volume: Volume;
  readonly protocols: ProtocolRange;
  /** Empty if the administrator bootstraps the cluster. */
  readonly initialMembers: readonly InitialMember[];
  /** The address at which it listens. */
  readonly address: string;
  /** Whether the volume is a copy of another node's. */
  readonly isCopy: boolean;
  readonly world: World;
}

/**
 * One process of a node, after it has read its log. It runs the product's driver and core with virtual time,
 * disk and network, and replaces `RaftNode`, which uses promises, with callbacks.
 */
export class Process implements Host, Subject {
  readonly id: NodeId;
  readonly lifetime: Lifetime;
  readonly volume: Volume;
  readonly protocols: ProtocolRange;
  readonly address: string;
  readonly isCopy: boolean;
  readonly core: RaftCore;
  readonly replica: SimReplica;
  private readonly world: World;
  private readonly volumeIdentity: ClusterIdentity;
  private readonly admission: Admission;
  private readonly notes: Notes;
  private readonly rollbacks: RollbackWatch;
  private readonly forming: Forming;
  private readonly addresses: Addresses;
  readonly driver: Driver<Observation>;
  private readonly port: Port;
  /** null if nothing watches this run. */
  private readonly watch: ProcessWatch | null;

  constructor(options: ProcessOptions) {
    const { id, lifetime, log, snapshots, opened, replica, volume, elections, world } = options;
    const { timing, limits, oracles, network, journal, timeline } = world;
    const { stored, snapshot } = opened;
    const random = world.random.fork();
    this.id = id;
    this.protocols = options.protocols;
    this.lifetime = lifetime;
    this.replica = replica;
    this.volume = volume;
    this.world = world;
    const run = `${id} at ${timeline.now}`;
    this.volumeIdentity = new ClusterIdentity(stored.identity, {}, log, run);
    this.address = options.address;
    this.isCopy = options.isCopy;
    this.volumeIdentity.address = options.address;
    this.notes = new Notes(log, lifetime, (event) => this.told(event), stored.notes);
    this.core = world.product.core({
      ...stored,
      id,
      incarnation: this.incarnation,
      snapshot,
      rollback: this.notes.current.rollback,
      timing,
      elections,
      limits,
      leaseReads: world.leaseReads,
      random: () => random.next(),
      now: lifetime.now,
    });
    this.watch = world.spectator?.processStarted(this) ?? null;
    this.addresses = this.createAddresses(options.initialMembers);
    this.port = network.open(this);
    const watched = new WatchedCore(this.core, (before, input, effects) => {
      journal.counts.steps++;
      journal.log(id, describeStep(this.core, input, effects));
      oracles.stepped({ subject: this, before, input, effects });
    });
    const machine = replica.snapshots(this.machine());
    const stores = {
      log: new SimLogIo(log, lifetime, timeline),
      snapshots: new SimSnapshotIo(machine, snapshots, log, lifetime, timeline),
    };
    this.driver = this.createDriver(watched, random, stores);
    const events = { push: (event: CoreEvent | RunnerEvent) => this.told(event) };
    this.admission = new Admission(this.volumeIdentity, this.driver, events);
    this.rollbacks = new RollbackWatch(this.volumeIdentity, this.core, this.driver, this.notes);
    this.forming = this.createForming(options.initialMembers);
    oracles.started(this);
    this.driver.start(snapshot);
    this.forming.start();
  }

  get incarnation(): string {
    return this.volumeIdentity.incarnation;
  }

  get clusterId(): string | null {
    return this.volumeIdentity.clusterId;
  }

  get directory(): PeerDirectory {
    return this.addresses.directory;
  }

  get identity(): LocalIdentity {
    return { ...this.forming.identity, ...this.rollbacks.report };
  }

  get isAwake(): boolean {
    return this.lifetime.isAwake;
  }

  get ledger(): Ledger {
    return this.replica.ledger;
  }

  get appliedIndex(): number {
    return this.driver.appliedIndex;
  }

  /** Whether it is connected to a running process of the peer. */
  reaches(peer: NodeId): boolean {
    return this.world.network.reaches(this.port, peer);
  }

  /** Closes the network port, because the process has ended. */
  leave(): void {
    this.world.network.close(this.port);
  }

  // --- callers -------------------------------------------------------------------------------------

  /** Submits a call. It begins when the process is awake. */
  submit(timeoutMs: number, forward: boolean, make: (terms: CallTerms) => Call<Observation>): void {
    this.lifetime.enter(() => {
      const deadline = this.lifetime.now + timeoutMs;
      this.driver.calls.submit(make({ timeoutMs, deadline, forward, signal: undefined }));
    });
  }

  /** Stores the id of a new cluster in the volume. Calls `founded` only if that succeeded. */
  found(founded: () => void): void {
    this.beginCluster((hasBegun) => {
      if (hasBegun) founded();
    });
  }

  private beginCluster(done: (hasBegun: boolean) => void): void {
    this.world.timeline.expectPromises();
    this.volumeIdentity.found().then(
      () => this.lifetime.enter(() => done(true)),
      () => this.lifetime.enter(() => done(false)),
    );
  }

  // --- network -------------------------------------------------------------------------------------

  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    this.lifetime.enter(() => {
      this.rollbacks.greeted(from);
      this.addresses.directory.greeted(from, to);
      this.forming.greeted(from, to);
    });
  }

  received(received: Received): void {
    this.lifetime.enter(() => {
      if (this.clusterId === null) this.world.timeline.expectPromises();
      this.watch?.received(received);
      this.admission.received(received);
    });
  }

  disconnected(peer: NodeId): void {
    this.lifetime.enter(() => this.driver.peerDisconnected(peer));
  }

  connectionChanged(peer: NodeId, connected: boolean): void {
    this.lifetime.enter(() => this.driver.connectionChanged(peer, connected));
  }

  // --- inside --------------------------------------------------------------------------------------

  /** The state machine. A restored state is checked like an applied one. */
  private machine(): SnapshotMachine {
    return {
      snapshot: () => this.ledger.snapshot(),
      restore: () => {
        const state = this.ledger.restore();
        return {
          write: (chunk) => state.write(chunk),
          finish: () => {
            state.finish();
            this.world.journal.counts.snapshotsRestored++;
            this.world.oracles.applied(this, this.ledger.checkpoint);
          },
        };
      },
    };
  }

  private createAddresses(initialMembers: readonly InitialMember[]): Addresses {
    const { id, core, lifetime, world } = this;
    const { network, journal, timeline, product } = world;
    return new Addresses({
      id,
      initialMembers,
      core,
      lifetime,
      timeline,
      journal,
      product,
      identity: () => this.volumeIdentity.local(),
      probe: (address, done) => this.probe(address, done),
      submit: (timeoutMs, forward, make) => this.submit(timeoutMs, forward, make),
      answered: (member) => this.rollbacks.answered(member),
      connect: (peers) => network.setPeers(this.port, peers),
    });
  }

  private probe(address: string, done: (reply: Reply) => void): void {
    this.world.network.probe(this.port, address, (reply) => this.lifetime.enter(() => done(reply)));
  }

  private createForming(initialMembers: readonly InitialMember[]): Forming {
    const { id, core, lifetime } = this;
    const { network, journal, product } = this.world;
    return new Forming({
      id,
      initialMembers,
      identity: this.volumeIdentity,
      core,
      driver: this.driver,
      notes: this.notes,
      journal,
      product,
      now: () => lifetime.now,
      setTimer: (delayMs, fire) => lifetime.setTimer(delayMs, fire),
      isConnected: (peer) => network.isConnected(this.port, peer),
      probe: (address, done) => this.probe(address, done),
      begin: (done) => this.beginCluster(done),
      submit: (timeoutMs, forward, make) => this.submit(timeoutMs, forward, make),
    });
  }

  private createDriver(
    core: WatchedCore,
    random: Random,
    stores: Pick<DriverParts<Observation>, 'log' | 'snapshots'>,
  ): Driver<Observation> {
    const { id, lifetime, world, replica } = this;
    const { network, journal, oracles } = world;
    return world.product.driver({
      ...stores,
      id,
      core,
      tuning: world,
      clock: {
        now: () => lifetime.now,
        wall: () => lifetime.wall,
        setTimer: (delayMs, fire) => lifetime.setTimer(delayMs, fire),
        soon: (fire) => void lifetime.setTimer(0, fire),
      },
      random: () => random.next(),
      replica,
      peers: {
        send: (to, message) => {
          oracles.sent(this, to, message);
          network.send(this.port, to, message, this.watch?.sent(to, message));
        },
        isConnected: (peer) => network.isConnected(this.port, peer),
      },
      events: { push: (event) => this.told(event) },
      node: {
        awaited: () => null,
        conflict: () => this.forming.claims.conflict,
        configured: (members) => {
          this.addresses.configured(members);
          this.forming.claims.configured();
        },
        changed: () => {
          this.rollbacks.stepped();
          this.watch?.changed();
        },
        failed: (error) => journal.violate(rules.nodesKeepRunning, error.message),
      },
    });
  }

  private told(event: CoreEvent | RunnerEvent): void {
    this.watch?.told(event);
    if (event.type === 'snapshot-taken') this.world.journal.counts.snapshotsTaken++;
    if (event.type === 'rolled-back' && this.volume.rolledBackFrom === null) {
      const detail = `${event.peer} has seen ${this.id} with term ${event.term} and entry ${event.index}`;
      this.world.journal.violate(rules.trueRollbacks, detail);
    }
    if (event.type !== 'bad-message') return;
    const detail = `${this.id} received one from ${event.peer}: ${event.reason}`;
    this.world.journal.violate(rules.goodMessages, detail);
  }
}
