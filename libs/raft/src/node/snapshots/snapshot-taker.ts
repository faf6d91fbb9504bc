import type { Entry, LogIndex } from '../../core/entry.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import type { Driver } from '../driver.js';
import type { Ending } from '../ending.js';
import type { SteadyClock } from '../options.js';
import { isSnapshotDue, LogGrowth } from './schedule.js';
import type { SnapshotsPort } from './snapshots-port.js';

const firstRetryMs = 1000;
const lastRetryMs = 60_000;

/**
 * Takes a snapshot when enough was applied since the last one, or on request. It takes one at a time, and repeats a
 * failed one later.
 */
export class SnapshotTaker {
  private growth = new LogGrowth();
  private latest: SnapshotInfo | null = null;
  /** Requests that wait for the snapshot that is being saved. null if none is being saved. */
  private saving: readonly Ending<SnapshotInfo>[] | null = null;
  /** Requests that wait for the next snapshot. */
  private asking: Ending<SnapshotInfo>[] = [];
  private retryMs = firstRetryMs;
  private cancelRetry: (() => void) | null = null;
  private stopped = false;

  constructor(
    private readonly snapshots: Pick<SnapshotsPort, 'present' | 'save' | 'taken' | 'failed'>,
    private readonly driver: Pick<Driver, 'tuning' | 'snapshotTurn'>,
    private readonly clock: SteadyClock,
  ) {}

  /** Whether there is a snapshot, and no attempt has failed since the last one was taken. */
  get isHealthy(): boolean {
    return this.latest !== null && this.retryMs === firstRetryMs;
  }

  /** 0 without a snapshot. */
  get latestIndex(): LogIndex {
    return this.latest?.index ?? 0;
  }

  applied(entry: Entry): void {
    this.growth.add(entry);
  }

  /** Call this after entries were applied. Takes a snapshot if one is due. */
  look(): void {
    const { tuning, snapshotTurn } = this.driver;
    const isDue = isSnapshotDue(this.growth, this.latest?.bytes ?? 0, tuning.limits, snapshotTurn);
    if ((isDue && this.cancelRetry === null) || this.asking.length > 0) this.take();
  }

  /** Takes a snapshot that is not due, unless one is being taken or waits for its retry. */
  takeEarly(): void {
    if (this.cancelRetry === null) this.take();
  }

  /** Requests a snapshot that includes everything applied so far. */
  ask(ending: Ending<SnapshotInfo>): void {
    this.asking.push(ending);
    this.take();
  }

  /** The state was replaced by this snapshot. */
  restored(snapshot: SnapshotInfo): void {
    this.latest = snapshot;
    this.growth = new LogGrowth();
    this.look();
  }

  stop(cause: unknown): void {
    this.stopped = true;
    this.cancelRetry?.();
    for (const ending of [...(this.saving ?? []), ...this.asking]) ending.failed(cause);
    this.asking = [];
  }

  private take(): void {
    if (this.stopped || this.saving !== null) return;
    const meta = this.snapshots.present();
    if (meta === null) return;
    this.cancelRetry?.();
    this.cancelRetry = null;
    const askers = this.asking;
    this.asking = [];
    if (this.latest?.index === meta.index) {
      for (const ending of askers) ending.done(this.latest);
      return;
    }
    this.saving = askers;
    this.growth = new LogGrowth();
    this.snapshots.save(meta, {
      done: (snapshot) => this.saved(snapshot, askers),
      failed: (error) => this.failed(error, askers),
    });
  }

  private saved(snapshot: SnapshotInfo, askers: readonly Ending<SnapshotInfo>[]): void {
    if (this.stopped) return;
    this.saving = null;
    this.retryMs = firstRetryMs;
    if (snapshot.index > this.latestIndex) this.latest = snapshot;
    this.snapshots.taken(snapshot);
    for (const ending of askers) ending.done(snapshot);
    this.look();
  }

  private failed(error: unknown, askers: readonly Ending<SnapshotInfo>[]): void {
    if (this.stopped) return;
    this.saving = null;
    this.cancelRetry = this.clock.setTimer(this.retryMs, () => {
      this.cancelRetry = null;
      this.take();
    });
    this.retryMs = Math.min(this.retryMs * 2, lastRetryMs);
    this.snapshots.failed('take', error);
    for (const ending of askers) ending.failed(error);
  }
}
