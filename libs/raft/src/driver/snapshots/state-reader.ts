import { messageOf } from '../../any-error.js';
import type { SnapshotMachine } from '../../replica/state-machine.js';
import { ChunkQueue } from '../../storage/snapshots/chunk-queue.js';
import { sleep } from '../clock.js';
import type { NodeContext } from '../context.js';
import { type Applier, sliceMs } from '../effects/applier.js';

/** Beyond this, a working disk sets the pace, because the state may be larger than the memory. */
export const readAheadBytes = 64 * 1024 * 1024;
/** A store that asks for no chunk in this time does not hold commands back any longer. */
const storePatienceMs = 250;
/** How much is read at a time while the store stalls. */
const stalledSliceBytes = 256 * 1024;

export type FreezableApplier = Pick<Applier, 'appliedIndex' | 'isHeld' | 'freeze' | 'unfreeze'>;

export type ChunkSource = Omit<SnapshotMachine, 'restore'>;

/** Ends a snapshot whose remaining chunks would show a leader's snapshot, and not the state of its own index. */
export class StateReplacedError extends Error {
  override message = "a leader's snapshot has replaced the state during this snapshot";
}

/**
 * The chunks of the state at the applied index, for a store that reads them later.
 *
 * Commands would change the chunks of a machine without `hasStableSnapshots`, so they wait until its last chunk is read. To keep that
 * pause short and independent of the disk, the chunks are copied into memory ahead of the store, in slices between which the node
 * sends its heartbeats.
 */
export class StateReader implements Iterable<Uint8Array> {
  /** Whether commands wait for the last chunk. Then call `readAhead`. */
  readonly isLive: boolean;
  /** null after its last chunk, or a failure. */
  private source: Iterator<Uint8Array> | null;
  /**
   * The chunks that the store has not asked for yet. Those of a live state are copies, because the
   * bytes may be a part of that state, or a buffer that the machine fills again for the next chunk.
   */
  private readonly queue: ChunkQueue | Uint8Array[];
  private askedAt = 0;
  private failure: { readonly error: unknown } | null = null;
  private readonly sourceEnded = new AbortController();

  /** Reads the first chunk, which fixes the state of a machine with stable snapshots. Unless this throws, call `close` in the end. */
  constructor(
    machine: ChunkSource,
    private readonly driver: Pick<NodeContext, 'clock' | 'tell'>,
    private readonly applier: FreezableApplier,
  ) {
    this.source = machine.snapshot()[Symbol.iterator]();
    this.isLive = machine.hasStableSnapshots !== true;
    this.queue = this.isLive ? new ChunkQueue() : [];
    if (this.isLive) applier.freeze(() => this.close(new StateReplacedError()));
    this.readChunk();
    this.throwIfFailed();
  }

  /** Resolves when the store should begin. @throws what the state machine has thrown so far, or the argument of `close` */
  async readAhead(): Promise<void> {
    while (this.source !== null && !this.isFull) await this.readSlice();
    this.throwIfFailed();
    void this.readBesideStore();
  }

  *[Symbol.iterator](): Generator<Uint8Array> {
    for (;;) {
      if (this.queue.length === 0) this.readChunk();
      this.throwIfFailed();
      const chunk = this.queue.shift();
      if (chunk === undefined) return;
      this.askedAt = this.driver.clock.now();
      yield chunk;
    }
  }

  /** Closes the machine's iterator, and lets commands continue. A store that asks for another chunk gets this error. */
  close(error?: unknown): void {
    this.failure ??= { error };
    const { source } = this;
    this.endSource();
    try {
      source?.return?.();
    } catch (cause) {
      this.driver.tell({ type: 'snapshot-failed', attempt: 'take', error: messageOf(cause) });
    }
  }

  private get queuedBytes(): number {
    return this.queue instanceof ChunkQueue ? this.queue.bytes : 0;
  }

  private get isFull(): boolean {
    return this.queuedBytes >= readAheadBytes;
  }

  private async readBesideStore(): Promise<void> {
    const { clock } = this.driver;
    this.askedAt = clock.now();
    while (this.source !== null) {
      const patienceMs = this.askedAt + storePatienceMs - clock.now();
      if (this.isFull && patienceMs > 0) await sleep(clock, patienceMs, this.sourceEnded.signal);
      else await this.readSlice();
    }
  }

  /**
   * Reads at least one chunk. Beyond a full queue, it reads only a little, because the store may
   * resume.
   */
  private async readSlice(): Promise<void> {
    const { clock } = this.driver;
    await new Promise<void>((resolve) => clock.soon(resolve));
    const end = clock.now() + sliceMs;
    const maxBytes = Math.max(readAheadBytes, this.queuedBytes + stalledSliceBytes);
    do this.readChunk();
    while (this.source !== null && this.queuedBytes < maxBytes && clock.now() < end);
  }

  private readChunk(): void {
    try {
      const next = this.source?.next();
      if (next === undefined || next.done === true) return this.endSource();
      this.queue.push(next.value);
    } catch (error) {
      this.close(error);
    }
  }

  private endSource(): void {
    if (this.source === null) return;
    this.source = null;
    this.sourceEnded.abort();
    if (this.isLive) this.applier.unfreeze();
  }

  private throwIfFailed(): void {
    if (this.failure !== null) throw this.failure.error;
  }
}
