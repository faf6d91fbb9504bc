import { messageOf } from '../any-error.js';
import { isDeepStrictEqual } from '../platform.js';
import type { LogStore, VolumeNotes } from '../storage/log-store.js';
import { noNotes } from '../storage/volume/notes.js';
import type { RunnerEvent } from '../driver/event.js';
import type { Clock } from '../driver/options.js';

const retryMs = 1000;

/** The notes of this node's volume. A change applies immediately, and is written until the write succeeds. */
export class Notes {
  private stored: VolumeNotes | null;
  private isWriting = false;
  private isStopped = false;
  private cancelRetry: (() => void) | undefined;

  constructor(
    private readonly log: Pick<LogStore, 'writeNotes'>,
    private readonly clock: Pick<Clock, 'setTimer'>,
    private readonly event: (event: RunnerEvent) => void,
    private latest: VolumeNotes = noNotes,
  ) {
    this.stored = latest;
  }

  get current(): VolumeNotes {
    return this.latest;
  }

  change(changes: Partial<VolumeNotes>): void {
    this.latest = { ...this.latest, ...changes };
    if (!this.isWriting) void this.write();
  }

  stop(): void {
    this.isStopped = true;
    this.cancelRetry?.();
  }

  private async write(): Promise<void> {
    this.isWriting = true;
    try {
      while (!this.isStopped && !isDeepStrictEqual(this.stored, this.latest)) {
        const notes = this.latest;
        // After a failed write, the volume may have either version.
        this.stored = null;
        await this.log.writeNotes?.(notes);
        this.stored = notes;
      }
      this.isWriting = false;
    } catch (error) {
      if (this.isStopped) return;
      this.event({ type: 'write-failed', error: messageOf(error) });
      this.cancelRetry = this.clock.setTimer(retryMs, () => void this.write());
    }
  }
}
