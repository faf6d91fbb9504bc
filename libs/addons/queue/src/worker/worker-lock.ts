import type { Fence, HeldLock, Lease } from '@quorate/client';
import { hasCode, hasNodeFunctions, isTemporary } from '@quorate/client/internals';
import { whenAborted, type WorkerContext } from './context.js';

interface WorkerLockListener {
  /** The worker has got or lost its lock. */
  changed(): void;
  /** The lock has been lost for so long that another worker may soon take the jobs. */
  cutOff(reason: unknown): void;
}

/** Holds the lock that shows other workers that this worker lives, and takes it again after each loss. */
export class WorkerLock {
  /** The condition that is true while the worker holds its present lock; null while it holds none. */
  fence: Fence | null = null;
  /** Why the lock was lost last; undefined if it never was. */
  loss: unknown;
  readonly #name: string;
  #lease: Lease | undefined;
  #cutOffTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly context: WorkerContext,
    private readonly listener: WorkerLockListener,
  ) {
    this.#name = context.layout.key('workers', context.id);
  }

  /** @throws QuorateError if the cluster refuses the lock for good, for example with `unauthorized` */
  async holdUntilEnd(): Promise<void> {
    const { context } = this;
    while (!context.ended.aborted) {
      try {
        await this.#lockWithNewLease();
      } catch (error) {
        if (hasCode(error, 'lock-lost') || hasCode(error, 'aborted')) continue;
        if (!isTemporary(error) && !hasCode(error, 'closed')) throw error;
        await context.pauseAfter(error);
      }
    }
  }

  /** Asks the cluster whether the lock is still held, which shows a loss before the next renewal does. Never rejects. */
  async check(): Promise<void> {
    const { fence, context } = this;
    if (fence === null) return;
    try {
      const holder = await context.db.holder(this.#name, context.callOptions);
      if (fence === this.fence && holder?.token !== fence.token) await this.release();
    } catch (error) {
      context.interrupted(error);
    }
  }

  /** Never rejects. */
  async release(): Promise<void> {
    clearTimeout(this.#cutOffTimer);
    await this.#lease?.[Symbol.asyncDispose]();
  }

  async #lockWithNewLease(): Promise<void> {
    const { db, settings, callOptions } = this.context;
    const former = this.#lease;
    const lease = (this.#lease = await db.lease({ ttlMs: settings.ttlMs, ...callOptions }));
    if (callOptions.signal.aborted) return this.release();
    // The former lease may still hold the lock. Ending it only after the new lease exists leaves the lock free for just a moment.
    void former?.[Symbol.asyncDispose]();
    await db.lock(this.#name, (lock) => this.#hold(lock), {
      lease,
      value: ownProcess(),
      ...callOptions,
    });
  }

  async #hold({ fence, signal }: HeldLock): Promise<void> {
    const { context, listener } = this;
    clearTimeout(this.#cutOffTimer);
    // A client that closes also loses the lock, which is no error. So a loss is reported only when the lock is held again.
    if (this.loss !== undefined) context.interrupted(this.loss);
    this.fence = fence;
    listener.changed();
    await whenAborted(signal);
    this.fence = null;
    if (context.ended.aborted) return this.release();
    this.loss = signal.reason;
    this.#cutOffTimer = setTimeout(
      () => listener.cutOff(signal.reason),
      context.settings.ttlMs / 2,
    );
    listener.changed();
  }
}

/** Returns the host and the process id as JSON. It does not import `node:os`, which would break bundles for browsers. */
function ownProcess(): string {
  if (!hasNodeFunctions() || typeof process !== 'object') return '';
  const host = process.getBuiltinModule('node:os').hostname();
  return JSON.stringify({ host, pid: process.pid });
}
