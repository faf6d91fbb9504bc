import { messageOf } from '../../any-error.js';
import { firstClusterOf } from '../../core/configuration.js';
import { type Entry, entrySize, type LogIndex } from '../../core/entry.js';
import type { Limits } from '../../core/options.js';
import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import { sectorBytes } from '../../storage/segments/sectors.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import { warnOnce } from '../../warn-once.js';
import type { Settle } from '../calls/call.js';
import type { NodeContext } from '../context.js';
import type { LogWriter } from '../effects/log-writer.js';
import type { SnapshotMachine } from '../../replica/state-machine.js';
import { type FreezableApplier, StateReader, StateReplacedError } from './state-reader.js';

const firstRetryMs = 1000;
const lastRetryMs = 60_000;
/** Entries are evicted from memory whenever this share of the snapshot limits was applied. */
const evictedShare = 1 / 8;
/** The padding of writes causes no snapshot in a smaller log, because the disk frees only whole segments. */
const minDiskBytes = 48 * 1024 * 1024;

/** What a node needs for snapshots. */
export interface SnapshotOptions {
  readonly machine: SnapshotMachine;
  readonly store: SnapshotStore;
  readonly identity: { readonly clusterId: string | null };
}

/**
 * Keeps the log short. Takes a snapshot when enough entries were applied since the last snapshot, or on request. It saves
 * one snapshot at a time, and tries again later after a failure.
 */
export class SnapshotTaker {
  private sinceSnapshot = new LogGrowth();
  private sinceEviction = new LogGrowth();
  private countedBatches = 0;
  /** The end of the log at the start. */
  private readonly lastReplayed: LogIndex;
  private droppedUpTo: LogIndex = 0;
  private latest: SnapshotInfo | null = null;
  /** Requests that wait for the snapshot that is being saved. null if no snapshot is being saved. */
  private saving: readonly Settle<SnapshotInfo>[] | null = null;
  /** Requests that wait for the next snapshot. */
  private asking: Settle<SnapshotInfo>[] = [];
  private reader: StateReader | null = null;
  /** Set by `suspend`. It records whether a snapshot was wanted meanwhile. */
  private suspension: { isWanted: boolean } | null = null;
  private lastSaveEnded = Promise.resolve();
  private retryMs = firstRetryMs;
  private cancelRetry: (() => void) | null = null;
  private readonly stopped = new AbortController();

  constructor(
    private readonly options: SnapshotOptions,
    private readonly driver: NodeContext,
    private readonly writer: Pick<LogWriter, 'whenDurable' | 'durableBatches'>,
    private readonly applier: FreezableApplier,
  ) {
    this.lastReplayed = driver.core.lastIndex;
  }

  /** Replaces the latest snapshot whenever it is deleted, because the log may lack the entries that it covered. */
  watchStore(): void {
    const stop = this.options.store.watchForLoss?.((error) => {
      if (this.latest === null) return;
      this.latest = null;
      this.driver.tell({ type: 'snapshot-failed', attempt: 'take', error });
      this.take();
    });
    if (stop) this.stopped.signal.addEventListener('abort', stop);
  }

  /** Takes a new snapshot if this corrupt one is the latest, even if no entry was applied since. */
  replace({ index }: SnapshotInfo): void {
    if (this.latest?.index !== index) return;
    this.latest = null;
    this.take();
  }

  applied(entry: Entry): void {
    this.sinceSnapshot.add(entry);
    this.sinceEviction.add(entry);
    // Each replayed entry may have been written alone. They count only at the end, so that no snapshot slows the replay.
    if (entry.index === this.lastReplayed) this.sinceSnapshot.writes += this.sinceSnapshot.entries;
  }

  /** Call this after entries were applied. */
  advanced(): void {
    this.sinceSnapshot.writes += this.writer.durableBatches - this.countedBatches;
    this.countedBatches = this.writer.durableBatches;
    this.takeIfWanted();
    this.dropUnrepeatableEntries();
    // While snapshots fail, a follower can only catch up from the entries in memory.
    if (this.latest !== null && this.retryMs === firstRetryMs) this.evict();
  }

  /** The state was replaced by this snapshot. */
  restored(snapshot: SnapshotInfo): void {
    this.latest = snapshot;
    this.sinceSnapshot = new LogGrowth();
    this.takeIfWanted();
    this.dropUnrepeatableEntries();
  }

  /** Resolves with a snapshot that includes everything applied so far. */
  ask(): Promise<SnapshotInfo> {
    return new Promise((resolve, reject) => {
      this.asking.push({ resolve, reject });
      this.take();
    });
  }

  /** Takes a snapshot that is not due, unless a snapshot is being saved or waits for its retry. */
  takeEarly(): void {
    if (this.cancelRetry === null) this.take();
  }

  /**
   * Starts no snapshot until the returned function is called, so that the caller can read the
   * state. A state machine supports one snapshot at a time, and the applier one freeze.
   * @returns null if the state is being read already
   */
  suspend(): (() => void) | null {
    if (this.saving !== null || this.suspension !== null) return null;
    const suspension = { isWanted: false };
    this.suspension = suspension;
    return () => {
      this.suspension = null;
      if (suspension.isWanted) this.take();
    };
  }

  /** Closes the state machine's snapshot immediately, even if the store does not respond. */
  stop(cause: unknown): void {
    this.stopped.abort();
    this.reader?.close(cause);
    this.cancelRetry?.();
    for (const request of [...(this.saving ?? []), ...this.asking]) request.reject(cause);
    this.asking = [];
  }

  /** Call this after `stop`. Resolves when no snapshot is being saved. */
  idle(): Promise<void> {
    return this.lastSaveEnded;
  }

  // --- taking a snapshot ---------------------------------------------------------------------------

  private takeIfWanted(): void {
    const { id, core, tuning } = this.driver;
    const { members } = core.configuration;
    const place = members.findIndex((member) => member.id === id);
    const turn = place < 0 ? 0 : place / members.length;
    const lastBytes = this.latest?.bytes ?? 0;
    const isDue = isSnapshotDue(this.sinceSnapshot, lastBytes, tuning.limits, turn);
    if ((isDue && this.cancelRetry === null) || this.asking.length > 0) this.take();
  }

  private take(): void {
    if (this.stopped.signal.aborted || this.saving !== null) return;
    if (this.suspension !== null) {
      this.suspension.isWanted = true;
      return;
    }
    // The applier is held while the state is being replaced.
    if (this.applier.isHeld) return;
    const meta = this.driver.core.snapshotMeta(this.applier.appliedIndex);
    this.cancelRetry?.();
    this.cancelRetry = null;
    const requests = this.asking.splice(0);
    if (this.latest?.index !== meta.index) this.lastSaveEnded = this.save(meta, requests);
    else for (const request of requests) request.resolve(this.latest);
  }

  private async save(meta: SnapshotMeta, requests: readonly Settle<SnapshotInfo>[]): Promise<void> {
    const { driver } = this;
    const begun = driver.clock.now();
    this.saving = requests;
    this.sinceSnapshot = new LogGrowth();
    let snapshot: SnapshotInfo;
    try {
      snapshot = await this.write(meta);
    } catch (error) {
      if (this.stopped.signal.aborted) return;
      this.saving = null;
      if (error instanceof StateReplacedError) {
        // The leader's snapshot includes all that these requests have asked for.
        this.asking.push(...requests);
        this.takeIfWanted();
        return;
      }
      this.retryLater();
      driver.tell({ type: 'snapshot-failed', attempt: 'take', error: messageOf(error) });
      // A retry cannot fix a programming error, and no caller gets this one.
      if (error instanceof TypeError && requests.length === 0) {
        warnOnce(`${driver.id} cannot take a snapshot, so its log keeps growing: ${error.message}`);
      }
      for (const request of requests) request.reject(error);
      return;
    }
    const { index, term, bytes } = snapshot;
    const durationMs = driver.clock.now() - begun;
    driver.tell({ type: 'snapshot-taken', index, term, bytes, durationMs });
    if (this.stopped.signal.aborted) return;
    this.saving = null;
    this.retryMs = firstRetryMs;
    // A leader's newer snapshot may have been restored meanwhile.
    if (index > this.latestIndex) this.latest = snapshot;
    driver.step({ type: 'snapshot-taken', snapshot });
    this.dropUnrepeatableEntries();
    for (const request of requests) request.resolve(snapshot);
    this.takeIfWanted();
  }

  /** The log goes first, so that a log that is older than a snapshot can be detected (storage/snapshots/snapshot-directory.ts). */
  private async write(meta: SnapshotMeta): Promise<SnapshotInfo> {
    const { machine, store, identity } = this.options;
    // Before any `await`, while the state is still that of `meta`.
    const reader = new StateReader(machine, this.driver, this.applier);
    this.reader = reader;
    try {
      if (reader.isLive) await reader.readAhead();
      if (!(await this.writer.whenDurable())) throw new Error('the node is stopped');
      return await store.save(withFirstCluster(meta, identity.clusterId), reader);
    } finally {
      reader.close();
      this.reader = null;
    }
  }

  private retryLater(): void {
    this.cancelRetry = this.driver.clock.setTimer(this.retryMs, () => {
      this.cancelRetry = null;
      this.take();
    });
    this.retryMs = Math.min(this.retryMs * 2, lastRetryMs);
  }

  /** 0 without a snapshot. */
  private get latestIndex(): LogIndex {
    return this.latest?.index ?? 0;
  }

  // --- removing entries from memory ----------------------------------------------------------------

  private evict(): void {
    const { driver } = this;
    const { limits } = driver.tuning;
    if (!limits.snapshotPercent || this.sinceEviction.shareOf(limits) < evictedShare) return;
    const appliedIndex = this.sinceEviction.lastIndex;
    this.sinceEviction = new LogGrowth();
    // Later, because the driver may still be performing the effects of a step.
    driver.clock.soon(() => driver.step({ type: 'evict-entries', appliedIndex }));
  }

  /** The disk can keep these entries for long, because it removes only whole files. So this is repeated after each start. */
  private dropUnrepeatableEntries(): void {
    const { driver } = this;
    const upTo = driver.replica.extensions.neverReplayUpTo ?? 0;
    if (upTo <= this.droppedUpTo) return;
    if (this.latestIndex < upTo) return this.takeEarly();
    this.droppedUpTo = upTo;
    driver.clock.soon(() => driver.step({ type: 'drop-entries', upTo }));
  }
}

/** A snapshot may become a backup, from which a restored cluster learns whose data it continues. */
export function withFirstCluster(meta: SnapshotMeta, clusterId: string | null): SnapshotMeta {
  const firstClusterId = firstClusterOf(meta.configuration, clusterId) ?? clusterId;
  if (firstClusterId === null) return meta;
  return { ...meta, configuration: { ...meta.configuration, firstClusterId } };
}

/** Counts the entries that were applied since some moment. */
export class LogGrowth {
  entries = 0;
  bytes = 0;
  /** Each disk write is padded to whole sectors, so a small entry that is written alone occupies many times its size. */
  writes = 0;
  lastIndex: LogIndex = 0;

  add(entry: Entry): void {
    this.entries++;
    this.bytes += entrySize(entry);
    this.lastIndex = entry.index;
  }

  /** 1 when the entries reach `snapshotEntries` or `snapshotBytes`. */
  shareOf({ snapshotEntries, snapshotBytes }: Limits): number {
    return Math.max(this.entries / snapshotEntries, this.bytes / snapshotBytes);
  }
}

/**
 * Whether the log has grown enough since a snapshot of `lastBytes` for the next one: see `Limits.snapshotPercent`.
 * @param turn the member's place among the members, in [0, 1)
 */
export function isSnapshotDue(
  growth: LogGrowth,
  lastBytes: number,
  limits: Limits,
  turn: number,
): boolean {
  if (growth.entries === 0) return false;
  if (!limits.snapshotPercent) return growth.shareOf(limits) >= 1;
  const allowedBytes = (lastBytes * limits.snapshotPercent) / 100;
  const diskBytes = growth.bytes + growth.writes * sectorBytes;
  const diskShare = diskBytes / Math.max(allowedBytes, minDiskBytes);
  const share = Math.min(growth.shareOf(limits), Math.max(growth.bytes / allowedBytes, diskShare));
  // The indexes are divided into rounds, in which each member has its turn. A round fits into half of the log's limit.
  // Its length is a power of two, so that members with similar counts get the same one without any message.
  const half = growth.entries / share / 2;
  const round = 2 ** Math.floor(Math.log2(half));
  const earliest = growth.lastIndex - growth.entries + half;
  return growth.lastIndex >= (Math.ceil(earliest / round - turn) + turn) * round;
}
