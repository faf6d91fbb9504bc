import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import type { Scheduler } from '../clock.js';
import type { Restoration } from '../state-machine.js';
import type { SnapshotIo } from './snapshot-io.js';
import type { SnapshotsPort } from './snapshots-port.js';

const retryMs = 1000;

/**
 * Replaces the state machine's state by a snapshot, one chunk in each turn of the event loop. If the disk fails, it
 * starts again, because the old state is already lost. If the snapshot is damaged or the state machine throws, the
 * node has to stop.
 */
export class Restorer {
  /** The number of the latest attempt. Results of earlier attempts are ignored. */
  private attempt = 0;
  private cancel: (() => void) | null = null;

  constructor(
    private readonly io: Pick<SnapshotIo, 'load' | 'replace'>,
    private readonly snapshots: Pick<SnapshotsPort, 'restored' | 'failed' | 'broken'>,
    private readonly clock: Pick<Scheduler, 'setTimer' | 'soon'>,
  ) {}

  get isBusy(): boolean {
    return this.cancel !== null;
  }

  /** Starts to restore this snapshot. Cancels a restoration that is in progress. */
  restore(snapshot: SnapshotInfo): void {
    this.stop();
    const attempt = ++this.attempt;
    const source = this.io.load(snapshot);
    this.cancel = () => source.cancel();
    let state: Restoration;
    try {
      state = this.io.replace();
    } catch (cause) {
      this.broken(cause);
      return;
    }
    const isWanted = () => attempt === this.attempt;
    const next = () => {
      if (!isWanted()) return;
      source.next({
        done: (chunk) => {
          if (!isWanted() || !this.put(state, chunk)) return;
          if (chunk === null) this.finished(snapshot);
          else this.clock.soon(next);
        },
        failed: (error) => {
          if (isWanted()) this.failed(snapshot, error);
        },
      });
    };
    next();
  }

  stop(): void {
    this.attempt++;
    this.cancel?.();
    this.cancel = null;
  }

  /** Passes a chunk, or the end, to the state machine. Returns false if that throws. */
  private put(state: Restoration, chunk: Uint8Array | null): boolean {
    try {
      if (chunk === null) state.finish();
      else state.write(chunk);
      return true;
    } catch (cause) {
      this.broken(cause);
      return false;
    }
  }

  private finished(snapshot: SnapshotInfo): void {
    this.cancel = null;
    this.snapshots.restored(snapshot);
  }

  private failed(snapshot: SnapshotInfo, error: unknown): void {
    if (error instanceof StorageError && error.code === 'corrupt') {
      this.broken(error);
      return;
    }
    this.cancel = this.clock.setTimer(retryMs, () => this.restore(snapshot));
    this.snapshots.failed('restore', error);
  }

  private broken(cause: unknown): void {
    this.stop();
    this.snapshots.broken(cause);
  }
}
