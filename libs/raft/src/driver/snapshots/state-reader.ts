import { messageOf } from '../../any-error.js';
import type { SnapshotMachine } from '../../replica/state-machine.js';
import { sleep } from '../clock.js';
import type { NodeContext } from '../context.js';
import { type Applier, sliceMs } from '../effects/applier.js';

/** Beyond this, a working disk sets the pace, because the state may be larger than the memory. */
export const readAheadBytes = 64 * 1024 * 1024;
/** A store that asks for no chunk in this time does not hold commands back any longer. */
const storePatienceMs = 250;

export type FreezableApplier = Pick<Applier, 'appliedIndex' | 'isHeld' | 'freeze' | 'unfreeze'>;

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
  /** A queue of two stacks, because `shift` is slow on a long array. */
  private newer: Uint8Array[] = [];
  private older: Uint8Array[] = [];
  private queuedBytes = 0;
  private askedAt = 0;
  private failure: { readonly error: unknown } | null = null;
  private readonly sourceEnded = new AbortController();

  /** Reads the first chunk, which fixes the state of a machine with stable snapshots. Unless this throws, call `close` in the end. */
  constructor(
    machine: SnapshotMachine,
    private readonly driver: Pick<NodeContext, 'clock' | 'tell'>,
    private readonly applier: FreezableApplier,
  ) {
    this.source = machine.snapshot()[Symbol.iterator]();
    this.isLive = machine.hasStableSnapshots !== true;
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
      if (this.older.length + this.newer.length === 0) this.readChunk();
      this.throwIfFailed();
      if (this.older.length === 0) [this.older, this.newer] = [this.newer.reverse(), this.older];
      const chunk = this.older.pop();
      if (chunk === undefined) return;
      this.queuedBytes -= chunk.length;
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

  private async readSlice(): Promise<void> {
    const { clock } = this.driver;
    await new Promise<void>((resolve) => clock.soon(resolve));
    const end = clock.now() + sliceMs;
    do this.readChunk();
    while (this.source !== null && !this.isFull && clock.now() < end);
  }

  private readChunk(): void {
    try {
      const next = this.source?.next();
      if (next === undefined || next.done === true) return this.endSource();
      // The bytes may be a part of the live state, or a buffer that the machine fills again for the next chunk.
      this.newer.push(this.isLive ? Buffer.from(next.value) : next.value);
      this.queuedBytes += next.value.length;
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
