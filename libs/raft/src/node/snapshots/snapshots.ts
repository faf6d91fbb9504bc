import type { Entry, LogIndex } from '../../core/entry.js';
import type { SnapshotInfo, SnapshotMeta, SnapshotTask } from '../../core/snapshot.js';
import type { Scheduler } from '../clock.js';
import type { Driver } from '../driver.js';
import type { LogWriter } from '../effects/log-writer.js';
import type { Ending } from '../ending.js';
import type { SnapshotAttempt } from '../event.js';
import { messageOf } from '../../any-error.js';
import { Restorer } from './restorer.js';
import { LogGrowth } from './schedule.js';
import type { SnapshotIo } from './snapshot-io.js';
import { SnapshotTaker } from './snapshot-taker.js';
import type { SnapshotsPort } from './snapshots-port.js';
import { StartedChunks } from './started-chunks.js';

type Task<T extends SnapshotTask['type']> = Extract<SnapshotTask, { readonly type: T }>;
type SnapshotsDriver = Pick<
  Driver,
  | 'tuning'
  | 'step'
  | 'tell'
  | 'snapshotMeta'
  | 'snapshotTurn'
  | 'neverReplayUpTo'
  | 'holdState'
  | 'stateRestored'
  | 'fail'
>;

/** Entries are evicted from memory whenever this share of the snapshot limits was applied. */
const evictedShare = 1 / 8;

/**
 * Takes a node's snapshots and performs the core's snapshot tasks. Before a snapshot is stored, the log writes that it
 * depends on are durable. So a log that is older than a snapshot can be detected (storage/snapshots/log-reach.ts).
 */
export class Snapshots implements SnapshotsPort {
  private readonly taker: SnapshotTaker;
  private readonly restorer: Restorer;
  /** Pieces from a leader that wait to be stored. */
  private pieces: Task<'store'>[] = [];
  private isStoring = false;
  /** The latest compaction that has not started. */
  private compaction: Task<'compact'> | null = null;
  private isCompacting = false;
  private sinceEviction = new LogGrowth();
  private droppedUpTo: LogIndex = 0;
  private stopped = false;

  constructor(
    private readonly io: Omit<SnapshotIo, 'restore'>,
    private readonly driver: SnapshotsDriver,
    private readonly writer: Pick<LogWriter, 'whenDurable'>,
    private readonly clock: Scheduler,
  ) {
    this.restorer = new Restorer(io, this, clock);
    this.taker = new SnapshotTaker(this, driver, clock);
  }

  perform(task: SnapshotTask): void {
    switch (task.type) {
      case 'take':
        return this.taker.takeEarly();
      case 'read':
        return this.read(task);
      case 'read-entries':
        return this.readEntries(task);
      case 'store':
        this.pieces.push(task);
        return this.storeNext();
      case 'restore':
        this.driver.holdState();
        return this.restorer.restore(task.snapshot);
      case 'compact':
        this.compaction = task;
        return this.compact();
    }
  }

  applied(entry: Entry): void {
    this.taker.applied(entry);
    this.sinceEviction.add(entry);
  }

  /** Call this after entries were applied. */
  advanced(): void {
    this.taker.look();
    this.dropUnrepeatableEntries();
    // While snapshots fail, a follower can only catch up from the entries in memory.
    if (this.taker.isHealthy) this.evict();
  }

  /** Requests a snapshot that includes everything applied so far. */
  ask(ending: Ending<SnapshotInfo>): void {
    this.taker.ask(ending);
  }

  restored(snapshot: SnapshotInfo): void {
    this.driver.stateRestored(snapshot);
    this.taker.restored(snapshot);
    this.dropUnrepeatableEntries();
  }

  broken(cause: unknown): void {
    this.driver.fail('the snapshot of a leader', cause);
  }

  failed(attempt: SnapshotAttempt, error: unknown): void {
    this.driver.tell({ type: 'snapshot-failed', attempt, error: messageOf(error) });
  }

  stop(cause: unknown): void {
    this.stopped = true;
    this.taker.stop(cause);
    this.restorer.stop();
    this.pieces = [];
  }

  idle(): Promise<void> {
    return this.io.idle();
  }

  present(): SnapshotMeta | null {
    return this.restorer.isBusy ? null : this.driver.snapshotMeta();
  }

  save(meta: SnapshotMeta, ending: Ending<SnapshotInfo>): void {
    const begun = this.clock.now();
    let chunks: StartedChunks;
    try {
      chunks = new StartedChunks(this.untilStopped(this.io.image()));
    } catch (cause) {
      this.clock.soon(() => ending.failed(cause));
      return;
    }
    const failed = (error: unknown) => {
      try {
        // The store may have failed before it read any chunk.
        chunks.return();
      } catch (cause) {
        this.failed('take', cause);
      }
      ending.failed(error);
    };
    const done = (snapshot: SnapshotInfo) => {
      const { index, term, bytes } = snapshot;
      const durationMs = this.clock.now() - begun;
      this.driver.tell({ type: 'snapshot-taken', index, term, bytes, durationMs });
      ending.done(snapshot);
    };
    this.writer.whenDurable(() => this.io.save(meta, chunks, { done, failed }));
  }

  taken(snapshot: SnapshotInfo): void {
    this.driver.step({ type: 'snapshot-taken', snapshot });
    this.dropUnrepeatableEntries();
  }

  /** Throws after the current chunk when the node stops, so that closing it does not wait for a long snapshot. */
  private *untilStopped(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
    for (const chunk of chunks) {
      if (this.stopped) throw new Error('the node is stopped');
      yield chunk;
    }
  }

  /** If the snapshot no longer exists, a newer one has replaced it. The core then sends the newer one. */
  private read({ to, session, snapshot, offset }: Task<'read'>): void {
    const read = (data: Uint8Array | null) =>
      this.driver.step({ type: 'snapshot-read', to, session, snapshot, offset, data });
    const ending: Ending<Uint8Array> = {
      done: read,
      failed: (error) => {
        this.failed('send', error);
        read(null);
      },
    };
    this.io.read(snapshot, offset, ending, this.driver.tuning.limits.maxAppendBytes);
  }

  private readEntries({ to, from, maxBytes }: Task<'read-entries'>): void {
    const read = { type: 'entries-read', to, from } as const;
    this.io.readEntries(from, maxBytes, {
      done: (result) => this.driver.step({ ...read, result }),
      failed: (error) => this.driver.step({ ...read, result: { error: messageOf(error) } }),
    });
  }

  private storeNext(): void {
    const piece = this.pieces[0];
    if (piece === undefined || this.isStoring) return;
    this.pieces.shift();
    this.isStoring = true;
    const { snapshot, offset, data } = piece;
    const stored = (received: number) => {
      this.isStoring = false;
      this.driver.step({ type: 'snapshot-stored', snapshot, received });
      this.storeNext();
    };
    const failed = (error: unknown) => {
      this.failed('receive', error);
      stored(0);
    };
    this.writer.whenDurable(() =>
      this.io.receive(snapshot, offset, data, { done: stored, failed }),
    );
  }

  private evict(): void {
    const { limits } = this.driver.tuning;
    if (!limits.snapshotPercent || this.sinceEviction.shareOf(limits) < evictedShare) return;
    const appliedIndex = this.sinceEviction.lastIndex;
    this.sinceEviction = new LogGrowth();
    // Later, because the driver may still be performing the effects of a step.
    this.clock.soon(() => this.driver.step({ type: 'evict-entries', appliedIndex }));
  }

  /** The disk can keep these entries for long, because it removes only whole files. So this is repeated after each start. */
  private dropUnrepeatableEntries(): void {
    const upTo = this.driver.neverReplayUpTo;
    if (upTo <= this.droppedUpTo) return;
    if (this.taker.latestIndex < upTo) return this.taker.takeEarly();
    this.droppedUpTo = upTo;
    this.clock.soon(() => this.driver.step({ type: 'drop-entries', upTo }));
  }

  /** Entries that remain after a failure are removed with the next snapshot. */
  private compact(): void {
    const { compaction } = this;
    if (this.isCompacting || compaction === null) return;
    this.compaction = null;
    this.isCompacting = true;
    const done = () => {
      this.isCompacting = false;
      this.compact();
    };
    const failed = (error: unknown) => {
      this.failed('compact', error);
      done();
    };
    this.io.compact(compaction.upTo, { done, failed }, compaction.keepAfter);
  }
}
