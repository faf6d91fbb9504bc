import type { Client } from '@quorate/client';
import { RaftError, type RaftNode } from '@quorate/raft';
import type { Log } from '../log/log.js';
import { now, waitAtMost } from '../real-timers.js';
import type { JointStop } from './joint-stop.js';
import { giveUpVote, removeSelf } from './leave.js';

/** Without a majority, the client cannot revoke its leases. They expire then. */
const releaseMs = 2000;
/** Docker kills a process 10 seconds after SIGTERM, and the node still has to close. */
export const defaultCloseMs = 8000;

/**
 * The stop of a node in an application, for a restart or permanently. `Embedded` describes the
 * methods.
 */
export class Stop {
  readonly #begun = new AbortController();
  readonly begun: AbortSignal = this.#begun.signal;
  /** Resolves with whether `leave` has given up the vote. `close` then removes the member, also if a signal has caused that call. */
  #isForGood = Promise.resolve(false);
  #leaving: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #removalError: RaftError | null = null;

  constructor(
    private readonly running: { readonly node: RaftNode<unknown>; close(): Promise<void> },
    private readonly log: Log,
    private readonly store?: { readonly db: Client; readonly joint: JointStop },
  ) {}

  announce(): void {
    if (!this.begun.aborted) this.store?.joint.finishing();
    this.#begun.abort();
  }

  close(timeoutMs: number): Promise<void> {
    this.#begun.abort();
    return (this.#closing ??= this.#close(timeoutMs));
  }

  async leave(drain: () => unknown = () => undefined): Promise<void> {
    if (typeof drain !== 'function') {
      throw refusal(
        'invalid-argument',
        'leave takes a function that stops your server and workers.',
      );
    }
    if (this.#closing !== undefined && this.#leaving === undefined) {
      throw refusal('stopped', 'This replica cannot leave after close, so it stays a member.');
    }
    await (this.#leaving ??= this.#leave(drain));
  }

  async #leave(drain: () => unknown): Promise<void> {
    const demoted = giveUpVote(
      this.running.node,
      (id) => this.store?.joint.isStopping(id) === true,
    );
    this.#isForGood = demoted.then(
      () => true,
      () => false,
    );
    await demoted.catch((error: unknown) => {
      this.#leaving = undefined;
      throw error;
    });
    this.log.info('leaving the cluster permanently, after the open requests and jobs');
    this.announce();
    try {
      await drain();
    } finally {
      await this.close(defaultCloseMs);
    }
    if (this.#removalError !== null) throw this.#removalError;
  }

  async #close(timeoutMs: number): Promise<void> {
    const end = now() + timeoutMs;
    if (this.store) await waitAtMost(Math.min(releaseMs, timeoutMs), this.store.db.close());
    if (await this.#isForGood) this.#removalError = await removeSelf(this.running.node);
    else await this.store?.joint.stay(end - now());
    // After a signal, the process may end before `leave` rejects.
    if (this.#removalError !== null) this.log.error(this.#removalError.message);
    await this.running.close();
  }
}

function refusal(code: RaftError['code'], message: string): RaftError {
  const details = { outcome: 'not-applied', retryable: false } as const;
  return new RaftError(code, `${message} Nothing was changed.`, details);
}
