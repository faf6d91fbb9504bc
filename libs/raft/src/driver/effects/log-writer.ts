import { messageOf } from '../../any-error.js';
import type { LogWrite } from '../../core/effects.js';
import { EntryBatch } from '../../core/entry-batch.js';
import { StorageError } from '../../errors.js';
import type { LogStore } from '../../storage/log-store.js';
import type { NodeContext } from '../context.js';
import type { SteadyClock } from '../options.js';
import type { Outbox } from './outbox.js';

const firstRetryMs = 100;
const lastRetryMs = 1000;

/** The maximum size of the entries in a batch, so that a slow disk can write it in time. A larger write goes alone. */
const maxBatchBytes = 1024 * 1024;

interface Batch {
  readonly writes: readonly LogWrite[];
  readonly leftAt: number;
}

/**
 * Writes the core's log writes to the write-ahead log in order. Writes that arrive while a batch is in flight form the next
 * batch, so that many proposals share one sync. A large batch does not have to wait for the previous batch. Failed
 * batches are retried until they succeed, because the core already relies on them.
 */
export class LogWriter {
  /** The number of batches that have become durable since the start. */
  durableBatches = 0;
  private readonly watch: StallWatch;
  private queue: LogWrite[] = [];
  private queuedBytes = 0;
  /** Batches in flight, oldest first. */
  private readonly underWay: Batch[] = [];
  private lastBatchEnded = Promise.resolve();
  /** Failed writes to retry before any other. */
  private failures: LogWrite[] = [];
  /** Failed writes that cannot be retried yet, because a later batch is still in flight. */
  private failedBeside: LogWrite[] = [];
  /** Calls of `whenDurable`, each with the id of the write that it waits for. */
  private waiting: { readonly write: number; readonly resolve: (isDurable: boolean) => void }[] =
    [];
  private lastWrite = 0;
  private durableWrite = 0;
  private retryMs = firstRetryMs;
  private cancelRetry: (() => void) | null = null;
  private stopped = false;

  constructor(
    private readonly log: Pick<LogStore, 'write' | 'takesBeside'>,
    private readonly driver: Pick<NodeContext, 'tuning' | 'meters' | 'step' | 'tell'>,
    private readonly outbox: Pick<Outbox, 'release'>,
    private readonly clock: SteadyClock,
  ) {
    this.watch = new StallWatch(driver, clock);
  }

  append(write: LogWrite): void {
    if (this.stopped) return;
    this.queue.push(write);
    this.lastWrite = write.id;
    this.queuedBytes += bytesOf(write);
    this.writeNext();
  }

  /** Resolves with true when all previous writes are durable, or with false if the writer stops before that. */
  whenDurable(): Promise<boolean> {
    return new Promise((resolve) => {
      if (this.stopped) resolve(false);
      else if (this.durableWrite === this.lastWrite) resolve(true);
      else this.waiting.push({ write: this.lastWrite, resolve });
    });
  }

  /** Call this when `stallMs` has changed. */
  stallMsChanged(): void {
    if (!this.stopped) this.watch.changed();
  }

  /** Starts no further writes. Writes in flight may still become durable, but are not reported. */
  stop(): void {
    this.stopped = true;
    this.cancelRetry?.();
    this.watch.stop();
    for (const { resolve } of this.waiting.splice(0)) resolve(false);
  }

  /** Stops, and reports a storage fault that never ends, because no later write is reported as durable. */
  failPermanently(): void {
    this.stop();
    this.driver.step({ type: 'persist-failed', write: this.lastWrite, fault: 'failed' });
  }

  /** Call this after `stop`. Resolves when no write is in flight. */
  idle(): Promise<void> {
    return this.lastBatchEnded;
  }

  /** Starts the next batch, if there is one and it does not have to wait. */
  private writeNext(): void {
    if (this.cancelRetry !== null) return;
    const hasFailed = this.failures.length > 0 || this.failedBeside.length > 0;
    if (this.underWay.length > 0 && (hasFailed || !this.log.takesBeside(this.queuedBytes))) {
      return;
    }
    if (hasFailed) this.leave(takeBatch(this.failures));
    else if (this.queue.length > 0) this.leave(this.takeQueue());
  }

  private takeQueue(): readonly LogWrite[] {
    const batch = takeBatch(this.queue);
    for (const write of batch) this.queuedBytes -= bytesOf(write);
    return batch;
  }

  private leave(writes: readonly LogWrite[]): void {
    if (this.underWay.length === 0) this.watch.began();
    this.underWay.push({ writes, leftAt: this.clock.now() });
    // The store ends its writes in the order of the calls.
    const written = this.log.write(writes, () => this.watch.progressed());
    this.lastBatchEnded = written.then(
      () => this.ended(null),
      (error: unknown) => this.ended(error),
    );
  }

  /** @param error null if the oldest batch in flight is durable */
  private ended(error: unknown): void {
    const batch = this.underWay.shift();
    if (this.stopped || batch === undefined) return;
    this.watch.ended();
    if (this.underWay.length > 0) this.watch.began();
    // A correct store also fails all writes after a failed write. Make sure that no store can leave a gap in the log.
    const isBehindFailure = error === null && this.failedBeside.length > 0;
    const fault = isBehindFailure ? new Error('a write before it failed') : error;
    if (fault !== null) this.failed(batch, fault);
    else this.succeeded(batch);
  }

  private succeeded({ writes, leftAt }: Batch): void {
    this.driver.meters.written(writes, this.clock.now() - leftAt);
    this.durableBatches++;
    this.retryMs = firstRetryMs;
    // Start the next write first, so that the disk works while the core processes the result.
    this.writeNext();
    this.durableWrite = lastId(writes);
    this.outbox.release(this.durableWrite);
    this.driver.step({ type: 'persisted', write: this.durableWrite });
    this.release();
  }

  private release(): void {
    if (this.waiting.length === 0) return;
    const due = this.waiting.filter(({ write }) => write <= this.durableWrite);
    this.waiting = this.waiting.filter(({ write }) => write > this.durableWrite);
    for (const { resolve } of due) resolve(true);
  }

  private failed({ writes }: Batch, error: unknown): void {
    this.failedBeside.push(...writes);
    if (this.underWay.length === 0) {
      this.failures = [...this.failedBeside, ...this.failures];
      this.failedBeside = [];
      this.retryLater();
    }
    this.driver.tell({ type: 'write-failed', error: messageOf(error) });
    const fault = error instanceof StorageError && error.code === 'full' ? 'full' : 'failed';
    this.driver.step({ type: 'persist-failed', write: lastId(writes), fault });
  }

  private retryLater(): void {
    this.cancelRetry = this.clock.setTimer(this.retryMs, () => {
      this.cancelRetry = null;
      this.writeNext();
    });
    this.retryMs = Math.min(this.retryMs * 2, lastRetryMs);
  }
}

/** Removes and returns the first writes: as many as fit into a batch, at least one. */
function takeBatch(writes: LogWrite[]): readonly LogWrite[] {
  let bytes = 0;
  const end = writes.findIndex((write, position) => {
    bytes += bytesOf(write);
    return position > 0 && bytes > maxBatchBytes;
  });
  return writes.splice(0, end === -1 ? writes.length : end);
}

function bytesOf({ entries }: LogWrite): number {
  return EntryBatch.of(entries).bytes.length;
}

function lastId(batch: readonly LogWrite[]): number {
  return batch.at(-1)?.id ?? 0;
}

/**
 * Detects a disk whose writes neither succeed nor fail, because a leader with such a disk has to step down. The disk
 * is stalled when no part of a write completes for `timing.stallMs`. So a large write on a slow disk is not a stall.
 * All writes share one timer, so that short writes do not need to set and cancel a timer each.
 */
export class StallWatch {
  /** When the write in flight started or last made progress. null if there is none. */
  private since: number | null = null;
  private isStalled = false;
  private cancelTimer: (() => void) | null = null;

  constructor(
    private readonly driver: Pick<NodeContext, 'tuning' | 'step' | 'tell'>,
    private readonly clock: SteadyClock,
  ) {}

  /** A write has started. */
  began(): void {
    this.since = this.clock.now();
    if (this.cancelTimer === null) this.checkIn(this.driver.tuning.timing.stallMs);
  }

  /** A part of the write is on the disk. */
  progressed(): void {
    if (this.since !== null && !this.isStalled) this.since = this.clock.now();
  }

  /** The write has succeeded or failed. */
  ended(): void {
    const { since } = this;
    this.since = null;
    if (since === null || !this.isStalled) return;
    this.isStalled = false;
    this.driver.tell({ type: 'disk-recovered', ms: this.clock.now() - since });
  }

  /** Call this when `stallMs` has changed. */
  changed(): void {
    this.stop();
    this.check(0);
  }

  stop(): void {
    this.cancelTimer?.();
    this.cancelTimer = null;
  }

  private checkIn(delayMs: number): void {
    const due = this.clock.now() + delayMs;
    this.cancelTimer = this.clock.setTimer(delayMs, () => {
      this.cancelTimer = null;
      this.check(this.clock.now() - due);
    });
  }

  private check(lateMs: number): void {
    if (this.since === null || this.isStalled) return;
    const now = this.clock.now();
    const stallMs = this.driver.tuning.timing.stallMs;
    // The timer is very late, so this process was suspended. The write may have ended without a callback yet.
    if (lateMs > stallMs / 2) this.since = now;
    const left = this.since + stallMs - now;
    if (left > 0) {
      this.checkIn(left);
      return;
    }
    this.isStalled = true;
    this.driver.tell({ type: 'disk-stalled', ms: now - this.since });
    this.driver.step({ type: 'disk-stalled' });
  }
}
