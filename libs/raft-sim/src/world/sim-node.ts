import {
  type Elections,
  type InitialMember,
  type NodeId,
  type ProtocolRange,
  type SnapshotStore,
  StorageError,
  type StoredState,
} from '@quorate/raft';
import { openVolume, SnapshotIo, type VolumeLock } from '@quorate/raft/internals';
import { Journal } from '../journal.js';
import { Oracles } from '../oracles/oracles.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import { damage } from './damage.js';
import { Disk, type Ending } from './disk.js';
import { Lifetime } from './lifetime.js';
import { Process, type ProcessOptions } from './process.js';
import { allProtocols } from './protocols.js';
import { Volume } from './volume.js';
import { WatchedLog } from './watched-log.js';
import type { World } from './world.js';

const dir = '/volume';
/** Delay before a process that could not start is started again. */
const restartMs: Span = [100, 500];
/** Delay before the administrator notices a damaged volume and empties it. */
const noticeMs: Span = [50, 1500];
const namesPlace = /\/volume\/\S+ (is damaged at byte \d+|is missing): /;

/** The options of a process that do not come from its machine. */
type Start = Pick<
  ProcessOptions,
  'id' | 'elections' | 'lifetime' | 'log' | 'snapshots' | 'opened' | 'replica'
>;

/** One machine of the cluster. Its disk stays, and its process may end and start again. */
export class SimNode {
  readonly disk: Disk;
  /** A model of the contents of the disk; null before the first start. */
  volume: Volume | null = null;
  /** The running process; null while the machine is down or a process still reads its log. */
  process: Process | null = null;
  /** The lifetime of the process, from the beginning of its start; null if there is none. */
  lifetime: Lifetime | null = null;
  /**
   * The protocol versions of processes that start from now on. Fewer versions simulate an older version of
   * the product.
   */
  protocols: ProtocolRange = allProtocols;
  /** The list of initial members for the next start; empty if the administrator bootstraps the cluster. */
  initialMembers: readonly InitialMember[] = [];
  /** The address for the next start. */
  address: string;
  /** Whether its volume is a copy of another node's. */
  isCopy = false;
  /** The volume refused to open because of damage, and has not been emptied yet. */
  private isKnownDamaged = false;
  private volumes = 0;
  private readonly random: Random;

  constructor(
    readonly id: NodeId,
    private readonly elections: Elections,
    private readonly world: World,
  ) {
    const { timeline } = world;
    this.address = `${id}:9000`;
    this.random = world.random.fork();
    const died = () => this.died(this.random.pick(['kill', 'power-loss']));
    this.disk = new Disk(world.diskMs, timeline, world.random.fork(), died);
  }

  /** Starts a process. It runs when it has read its log. */
  start(): void {
    if (this.lifetime !== null || this.isKnownDamaged) return;
    const { elections } = this;
    const { timeline, journal } = this.world;
    journal.log(this.id, () => 'starts');
    const lifetime = new Lifetime(timeline);
    this.lifetime = lifetime;
    const log = new WatchedLog(
      this.world.product.log({
        dir,
        files: this.disk.filesFor(lifetime),
        segmentBytes: this.world.segmentBytes,
        largeBytes: this.world.largeBytes,
        newIncarnation: () => `${this.id}.${++this.volumes}`,
        lock: noLock,
      }),
      (stored) => this.recovered(stored),
    );
    const place = { dir: `${dir}/snapshots`, files: this.disk.filesFor(lifetime), retain: 2 };
    const snapshots = this.world.product.snapshots(place);
    this.open(log, snapshots).then(
      (start) =>
        lifetime.enter(() =>
          this.opened({ id: this.id, elections, lifetime, log, snapshots, ...start }),
        ),
      (error: unknown) => lifetime.enter(() => this.refused(error)),
    );
  }

  /** Ends the process at once. */
  crash(ending: Ending): void {
    if (this.lifetime !== null) this.died(ending);
  }

  pause(): void {
    this.world.journal.log(this.id, () => 'is paused');
    this.lifetime?.pause();
  }

  resume(): void {
    this.world.journal.log(this.id, () => 'resumes');
    this.lifetime?.resume();
  }

  /** Ends the process and empties the volume. The node returns with the same id but another incarnation. */
  wipe(): void {
    this.crash('kill');
    this.world.journal.log(this.id, () => 'loses the contents of its volume');
    this.disk.wipe();
    if (this.volume !== null) this.volume.isLost = true;
    this.volume = null;
    this.isKnownDamaged = false;
  }

  /** Ends the process and takes an image of the disk. @returns a function that ends the process and restores the image */
  saveImage(): () => void {
    this.crash('kill');
    const restoreDisk = this.disk.save();
    const restoreModel = this.volume?.save();
    return () => {
      this.crash('kill');
      this.world.journal.log(this.id, () => 'is rolled back to an older image of its disk');
      restoreDisk();
      restoreModel?.();
    };
  }

  /** Whether it was rolled back, and may still refuse to vote because of that. */
  get isRolledBack(): boolean {
    const { volume, process } = this;
    if (typeof volume?.rolledBackFrom !== 'number') return false;
    const isBehind = volume.image.lastIndex < volume.rolledBackFrom;
    return isBehind || volume.isRollbackStored || process?.core.rollback !== null;
  }

  /** Ends the process and changes bytes on its disk. */
  damage(): void {
    this.crash('kill');
    if (this.volume === null) return;
    const where = damage(this.disk.atRest, this.random);
    this.volume.isDamaged = true;
    this.world.journal.log(this.id, () => `its disk is damaged: ${where}`);
  }

  /**
   * Creates another machine with a copy of this volume. The oracles ignore the copy: it may vote as it likes, because no
   * member may accept it.
   */
  copy(): SimNode {
    const journal = new Journal(this.world.timeline, 1);
    const world = { ...this.world, journal, oracles: new Oracles(journal), spectator: null };
    const copy = new SimNode(this.id, this.elections, world);
    copy.disk.copyFrom(this.disk);
    copy.address = `${this.id}-copy:9000`;
    copy.initialMembers = this.initialMembers;
    copy.isCopy = true;
    return copy;
  }

  private died(ending: Ending): void {
    this.world.journal.log(this.id, () => `crashes (${ending})`);
    this.stop(ending);
  }

  private stop(ending: Ending): void {
    this.lifetime?.end();
    this.process?.leave();
    this.lifetime = null;
    this.process = null;
    this.disk.loseProcess(ending);
  }

  private recovered(stored: StoredState): Volume {
    const { journal, oracles } = this.world;
    if (this.volume === null) {
      this.volume = new Volume(stored.identity.incarnation);
      oracles.addVolume(this.volume);
    }
    const wrong = this.volume.recovered(stored);
    if (wrong !== null) journal.violate(rules.recovery, `${this.id} opens its volume: ${wrong}`);
    return this.volume;
  }

  /** Reads the log, and restores the state from the latest snapshot. */
  private async open(log: WatchedLog, snapshots: SnapshotStore) {
    const opened = await openVolume(this.id, log, snapshots);
    const { product, oracles, workload } = this.world;
    const replica = product.replica(
      (checkpoint) => oracles.applied(this, checkpoint),
      workload?.newLedger(),
    );
    const { snapshot } = opened;
    const machine = replica.snapshots(replica.ledger);
    if (snapshot !== null) await new SnapshotIo(machine, snapshots, log).restore(snapshot);
    return { opened, replica };
  }

  private opened(start: Start): void {
    if (this.volume === null) return;
    const { id, volume, protocols, initialMembers, address, isCopy, world } = this;
    const { counts } = world.journal;
    counts.starts++;
    if (start.opened.stored.cut !== undefined) counts.tornWritesCut++;
    // Log and snapshots were read without an error.
    volume.isDamaged = false;
    const { lastIndex } = volume.image;
    world.journal.log(id, () => `is running with a log up to index ${lastIndex}`);
    this.process = new Process({
      ...start,
      volume,
      protocols,
      initialMembers,
      address,
      isCopy,
      world,
    });
  }

  private refused(error: unknown): void {
    const { journal, timeline } = this.world;
    journal.log(this.id, () => `cannot start: ${String(error)}`);
    this.stop('kill');
    const { random, volume } = this;
    if (error instanceof StorageError && error.code === 'corrupt' && volume?.isDamaged === true) {
      if (!namesPlace.test(error.message)) journal.violate(rules.damageReported, error.message);
      this.isKnownDamaged = true;
      journal.counts.volumesRefused++;
      timeline.after(random.between(noticeMs), () => {
        if (this.volume !== volume) return;
        this.wipe();
        this.start();
      });
    } else if (error instanceof StorageError && ['full', 'failed'].includes(error.code)) {
      timeline.after(random.between(restartMs), () => this.start());
    } else journal.violate(rules.recovery, `${this.id} cannot start: ${String(error)}`);
  }
}

/** A SimNode never runs two processes, so it needs no lock. */
function noLock(): Promise<VolumeLock> {
  return Promise.resolve({ release: () => Promise.resolve() });
}
