import type { LogIndex } from '../../core/entry.js';
import type { NodeContext } from '../context.js';
import { sliceMs } from '../effects/applier.js';
import type { SnapshotTaker } from './snapshot-taker.js';
import {
  type ChunkSource,
  type FreezableApplier,
  StateReader,
  StateReplacedError,
} from './state-reader.js';

/** A request for the chunks of the state at one log index. */
export interface Scan {
  readonly index: LogIndex;
  /** How long the node waits for that index. It applies commands as usual meanwhile. */
  readonly waitMs: number;
  readonly signal: AbortSignal;
  /** Gets each chunk, and must not keep it. */
  write(chunk: Uint8Array): void;
}

/**
 * - `read`: all chunks were written.
 * - `passed`: the node had applied a later entry.
 * - `behind`: the node did not reach the index in time.
 * - `busy`: the state was in use for a snapshot or another scan.
 */
export type ScanResult = 'read' | 'passed' | 'behind' | 'busy';

/** Reads the state at a given index, so that replicas can be compared. It stores nothing. */
export class StateScanner {
  private waiting: { readonly index: LogIndex; begin(applied: LogIndex): void } | null = null;
  private reader: StateReader | null = null;
  private readonly stopped = new AbortController();

  constructor(
    private readonly driver: Pick<NodeContext, 'clock' | 'tell'>,
    private readonly applier: FreezableApplier,
    private readonly taker: Pick<SnapshotTaker, 'suspend'>,
  ) {}

  /** @throws what the source throws, the reason of the signal, or the argument of `stop` */
  scan(source: ChunkSource, scan: Scan): Promise<ScanResult> {
    const { driver, applier } = this;
    if (this.waiting !== null) return Promise.resolve('busy');
    return new Promise((resolve) => {
      const begin = (applied: LogIndex) => {
        cancelTimer();
        this.waiting = null;
        resolve(this.read(source, scan, applied));
      };
      const cancelTimer = driver.clock.setTimer(scan.waitMs, () => begin(applier.appliedIndex));
      this.waiting = { index: scan.index, begin };
      this.applied(applier.appliedIndex);
    });
  }

  /** Call this after each applied entry, before the next one is applied. */
  applied(index: LogIndex): void {
    if (this.waiting !== null && index >= this.waiting.index) this.waiting.begin(index);
  }

  /** Closes the state machine's snapshot immediately. */
  stop(cause: unknown): void {
    this.stopped.abort(cause);
    this.reader?.close(cause);
    this.waiting?.begin(this.applier.appliedIndex);
  }

  private async read(source: ChunkSource, scan: Scan, applied: LogIndex): Promise<ScanResult> {
    this.stopped.signal.throwIfAborted();
    scan.signal.throwIfAborted();
    if (applied !== scan.index) return applied > scan.index ? 'passed' : 'behind';
    const resume = this.applier.isHeld ? null : this.taker.suspend();
    if (resume === null) return 'busy';
    try {
      // The reader starts before any `await`, while the state is still that of the index.
      this.reader = new StateReader(source, this.driver, this.applier);
      await this.writeInSlices(this.reader, scan);
      return 'read';
    } catch (error) {
      if (error instanceof StateReplacedError) return 'busy';
      throw error;
    } finally {
      this.reader?.close();
      this.reader = null;
      resume();
    }
  }

  /** The node sends its heartbeats between the slices. */
  private async writeInSlices(chunks: Iterable<Uint8Array>, scan: Scan): Promise<void> {
    const { clock } = this.driver;
    let sliceEnd = -Infinity;
    for (const chunk of chunks) {
      scan.write(chunk);
      if (clock.now() < sliceEnd) continue;
      await new Promise<void>((resolve) => clock.soon(resolve));
      scan.signal.throwIfAborted();
      sliceEnd = clock.now() + sliceMs;
    }
  }
}
