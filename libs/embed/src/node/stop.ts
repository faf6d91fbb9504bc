import type { Client } from '@quorate/client';
import { RaftError } from '@quorate/raft';
import type { Log } from '../log/log.js';
import { now, waitAtMost } from '../real-timers.js';
import { JointStop } from './joint-stop.js';
import { giveUpVote, removeSelf } from './leave.js';
import type { RunningNode } from './start-node.js';

/** Without a majority, the client cannot revoke its leases. They expire then. */
const releaseMs = 2000;
/** Docker kills a process 10 seconds after SIGTERM, and the node still has to close. */
export const defaultCloseMs = 8000;

/** The stop of an embedded node, for a restart or for good. `Embedded` describes the methods. */
export class Stop {
  readonly joint: JointStop;
  readonly #begun = new AbortController();
  readonly begun: AbortSignal = this.#begun.signal;
  /** Resolves with whether `leave` has given up the vote. `close` then removes the member, also if a signal has caused that call. */
  #isForGood = Promise.resolve(false);
  #leaving: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #removalError: RaftError | null = null;

  constructor(
    private readonly running: RunningNode,
    private readonly db: Client,
    private readonly log: Log,
  ) {
    this.joint = new JointStop(running, running.machine.store);
  }

  announce(): void {
    if (!this.begun.aborted) this.joint.finishing();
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
    const demoted = giveUpVote(this.running.node, (id) => this.joint.isStopping(id));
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
    await waitAtMost(Math.min(releaseMs, timeoutMs), this.db.close());
    if (await this.#isForGood) this.#removalError = await removeSelf(this.running.node);
    else await this.joint.stay(end - now());
    // After a signal, the process may end before `leave` rejects.
    if (this.#removalError !== null) this.log.error(this.#removalError.message);
    await this.running.close();
  }
}

function refusal(code: RaftError['code'], message: string): RaftError {
  const details = { outcome: 'not-applied', retryable: false } as const;
  return new RaftError(code, `${message} Nothing was changed.`, details);
}
