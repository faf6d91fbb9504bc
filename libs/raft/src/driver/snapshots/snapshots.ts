import { messageOf } from '../../any-error.js';
import { EntryBatch } from '../../core/entry-batch.js';
import type { NodeId } from '../../core/entry.js';
import type { SnapshotInfo, SnapshotTask } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import type { LogStore } from '../../storage/log-store.js';
import { sleep } from '../clock.js';
import type { NodeContext } from '../context.js';
import { type Applier, sliceMs } from '../effects/applier.js';
import type { LogWriter } from '../effects/log-writer.js';
import type { SnapshotAttempt } from '../event.js';
import { type AsyncRestoration, isThenable, restorationStep } from '../../replica/async-methods.js';
import { RescueSnapshots } from './rescue-snapshots.js';
import { pieceBytes } from './snapshot-stream.js';
import { type SnapshotOptions, SnapshotTaker } from './snapshot-taker.js';
import type { FreezableApplier } from './state-reader.js';
import { StateScanner } from './state-scanner.js';

type Task<T extends SnapshotTask['type']> = Extract<SnapshotTask, { readonly type: T }>;

/** Only a few pieces are in flight, and a transfer must be faster than the log grows. So large snapshots have larger pieces. */
const large = { snapshotBytes: 64 * 1024 * 1024, pieceBytes: 1024 * 1024 };
const restoreRetryMs = 1000;

/**
 * Performs the core's snapshot tasks. A result goes back to the core as an input, and only after an `await`, because the
 * driver still performs the effects of a step when a task starts. The core drops results that no longer fit its state.
 */
export class Snapshots {
  readonly taker: SnapshotTaker;
  readonly scanner: StateScanner;
  /** Replaces the taker after the volume is lost. */
  rescue: RescueSnapshots | null = null;
  private readonly running = new Set<Promise<void>>();
  /** Resolves when all pieces that a leader has sent so far are stored. */
  private piecesStored = Promise.resolve();
  /** The latest compaction that has not started. */
  private nextCompaction: Task<'compact'> | null = null;
  private isCompacting = false;
  /** Aborts the latest `restore`. */
  private restoring = new AbortController();
  /** The last async `write` or `finish`. A newer restoration cannot cancel it, and waits for it. Never rejects. */
  private asyncStep: Promise<void> | null = null;
  private readonly stopped = new AbortController();
  /** The followers to which a snapshot's last piece was sent. */
  private readonly sentInFull = new WeakMap<SnapshotInfo, Set<NodeId>>();

  constructor(
    readonly options: SnapshotOptions,
    private readonly driver: NodeContext,
    private readonly writer: Pick<LogWriter, 'whenDurable' | 'durableBatches'>,
    private readonly log: Pick<LogStore, 'compact' | 'readEntries'>,
    private readonly applier: FreezableApplier & Pick<Applier, 'hold'>,
    private readonly stateRestored: (snapshot: SnapshotInfo) => void,
  ) {
    this.taker = new SnapshotTaker(options, driver, writer, applier);
    this.scanner = new StateScanner(driver, applier, this.taker);
  }

  perform(task: SnapshotTask): void {
    switch (task.type) {
      case 'take':
        return this.taker.takeEarly();
      case 'read':
        return this.track(this.readPiece(task));
      case 'read-entries':
        return this.track(this.readEntries(task));
      case 'store':
        this.piecesStored = this.piecesStored.then(() => this.storePiece(task));
        return this.track(this.piecesStored);
      case 'restore':
        this.restoring.abort();
        this.restoring = new AbortController();
        return this.track(this.restore(task.snapshot, this.restoring.signal));
      case 'compact':
        this.nextCompaction = task;
        if (!this.isCompacting) this.track(this.compact());
    }
  }

  /** Stops saving snapshots, because the directory may now belong to another volume. `cause` rejects the open requests. */
  volumeLost(cause: unknown): void {
    this.taker.stop(cause);
    this.scanner.stop(cause);
    this.rescue = new RescueSnapshots(this.options, this.driver, this.applier);
  }

  /** @param cause rejects the open requests for a snapshot */
  stop(cause: unknown): void {
    this.taker.stop(cause);
    this.scanner.stop(cause);
    this.restoring.abort();
    this.stopped.abort();
  }

  /** Call this after `stop`. Resolves when no task uses a store any more. */
  async idle(): Promise<void> {
    await Promise.allSettled([...this.running, this.taker.idle()]);
  }

  // --- on the leader -------------------------------------------------------------------------------

  /** If the snapshot no longer exists, a newer snapshot has replaced it. The core then sends the newer snapshot. */
  private async readPiece({ to, session, snapshot, offset }: Task<'read'>): Promise<void> {
    // The transport may drop messages that are longer than `maxAppendBytes`.
    const { maxAppendBytes } = this.driver.tuning.limits;
    const largest = Math.max(pieceBytes, Math.min(large.pieceBytes, maxAppendBytes));
    const bytes = snapshot.bytes < large.snapshotBytes ? pieceBytes : largest;
    const data = await this.attempt('send', () => this.readVerified(to, snapshot, offset, bytes));
    this.driver.step({ type: 'snapshot-read', to, session, snapshot, offset, data });
  }

  /**
   * Verifies the file if it has the wrong size, or if a follower needs it again after the last piece. That is the only sign
   * of a rejection, because no message reports one.
   */
  private async readVerified(
    to: NodeId,
    snapshot: SnapshotInfo,
    offset: number,
    bytes: number,
  ): Promise<Uint8Array> {
    const { store } = this.options;
    const data = await store.read(snapshot, offset, bytes);
    const end = offset + data.length;
    const followers = this.sentInFull.get(snapshot) ?? new Set();
    const isRepeated = offset === 0 && followers.delete(to);
    if (end === snapshot.bytes) this.sentInFull.set(snapshot, followers.add(to));
    try {
      if (isRepeated || end === offset || end > snapshot.bytes) await store.verify?.(snapshot);
    } catch (error) {
      if (isCorruption(error)) this.taker.replace(snapshot);
      throw error;
    }
    return data;
  }

  /** The core also gets an error if the store throws synchronously, or returns something other than entries. */
  private async readEntries({ to, from, maxBytes }: Task<'read-entries'>): Promise<void> {
    const read = async () => EntryBatch.of((await this.log.readEntries?.(from, maxBytes)) ?? []);
    const result = await read().catch((error: unknown) => ({ error: messageOf(error) }));
    this.driver.step({ type: 'entries-read', to, from, result });
  }

  // --- on a follower -------------------------------------------------------------------------------

  /** The log goes first, so that a log that is older than a snapshot can be detected (storage/snapshots/snapshot-directory.ts). */
  private async storePiece({ snapshot, offset, data }: Task<'store'>): Promise<void> {
    if (!(await this.writer.whenDurable())) return;
    const { store } = this.options;
    const received = await this.attempt('receive', () => store.receive(snapshot, offset, data));
    this.driver.step({ type: 'snapshot-stored', snapshot, received: received ?? 0 });
  }

  /**
   * Replaces the state machine's state by a snapshot. If the disk fails, it starts again, because the old state is already
   * lost. If the snapshot is corrupt or the state machine throws, the node has to stop.
   * @param signal aborts when a newer snapshot has to be restored, or the node stops
   */
  private async restore(snapshot: SnapshotInfo, signal: AbortSignal): Promise<void> {
    const { driver } = this;
    // No entries are applied until `stateRestored`.
    this.applier.hold();
    if (this.asyncStep !== null) await this.asyncStep;
    try {
      while (!signal.aborted) {
        const state: AsyncRestoration = this.options.machine.restore();
        if (await this.load(snapshot, state, signal)) {
          signal.throwIfAborted();
          const finished = state.finish();
          // After a synchronous `finish`, the state and its applied index must change in the same turn.
          if (isThenable(finished)) await this.waitFor(finished, signal);
          this.stateRestored(snapshot);
          return;
        }
        await sleep(driver.clock, restoreRetryMs, signal);
      }
    } catch (cause) {
      if (!signal.aborted) driver.fail('the snapshot of a leader', cause);
    }
  }

  /**
   * Writes a snapshot's chunks to `state`, in slices between which the event loop runs. Returns
   * false if the disk has failed.
   * @throws if another attempt cannot help
   */
  private async load(
    snapshot: SnapshotInfo,
    state: AsyncRestoration,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { clock } = this.driver;
    let isInStateMachine = false;
    let sliceEnd = clock.now() + sliceMs;
    try {
      for await (const chunk of this.options.store.load(snapshot)) {
        signal.throwIfAborted();
        isInStateMachine = true;
        const written = state.write(chunk);
        if (isThenable(written)) await this.waitFor(written, signal);
        isInStateMachine = false;
        if (clock.now() < sliceEnd) continue;
        await new Promise<void>((resolve) => clock.soon(resolve));
        signal.throwIfAborted();
        sliceEnd = clock.now() + sliceMs;
      }
      return true;
    } catch (error) {
      if (signal.aborted || isInStateMachine || isCorruption(error)) throw error;
      this.driver.tell({ type: 'snapshot-failed', attempt: 'restore', error: messageOf(error) });
      return false;
    }
  }

  /** A rejection stops the node like a throw, even if a newer snapshot has arrived. @throws if `signal` has aborted meanwhile */
  private async waitFor(result: PromiseLike<unknown>, signal: AbortSignal): Promise<void> {
    this.asyncStep = restorationStep(result, this.stopped.signal).catch((cause: unknown) =>
      this.driver.fail('the snapshot of a leader', cause),
    );
    await this.asyncStep;
    signal.throwIfAborted();
  }

  // --- on every node -------------------------------------------------------------------------------

  /** Removes the log entries that a snapshot covers. Entries that remain after a failure go with the next snapshot. */
  private async compact(): Promise<void> {
    this.isCompacting = true;
    while (this.nextCompaction !== null) {
      const { upTo, keepAfter } = this.nextCompaction;
      this.nextCompaction = null;
      await this.attempt('compact', () => this.log.compact(upTo, keepAfter));
    }
    this.isCompacting = false;
  }

  /** If the work fails, reports the error and resolves with null. */
  private async attempt<T>(name: SnapshotAttempt, work: () => Promise<T>): Promise<T | null> {
    try {
      return await work();
    } catch (error) {
      this.driver.tell({ type: 'snapshot-failed', attempt: name, error: messageOf(error) });
      return null;
    }
  }

  private track(task: Promise<void>): void {
    this.running.add(task);
    void task.finally(() => this.running.delete(task));
  }
}

function isCorruption(error: unknown): boolean {
  return error instanceof StorageError && error.code === 'corrupt';
}
