import { type Client, connect, QuorateError } from '@quorate/client';
import { maxTtlMs, tokenSetting } from '@quorate/client/internals';
import { waitAtMost } from '@quorate/embed/internals';
import type { Period, RaftNode } from '@quorate/raft';
import { forwarded, type UrlOptions } from '../options.js';
import { claimTimeoutMs, Host } from './host.js';

/** A claim outlasts its period by this time, so that a replica whose clock is behind does not run the job again. */
const clockDifferenceMs = 60 * 60 * 1000;

/** A remote cluster. The application has no node, and needs no disk. */
export class RemoteHost extends Host {
  readonly db: Client;

  constructor(options: UrlOptions) {
    super(options);
    const { url } = options;
    if (!url) {
      throw new TypeError(
        'The url of RaftModule is empty. Pass a node URL, or store: true for a node in this process.',
      );
    }
    const named = { ...forwarded(options), [tokenSetting]: 'the option token of RaftModule' };
    this.db = connect(url, named);
  }

  get node(): RaftNode<unknown> {
    throw new Error('With url, this application has no node. Inject Client.');
  }

  /** A cluster outage does not make the replica unready: taking all replicas out of service would not bring the cluster back. */
  override get unreadiness(): string | null {
    return this.isStopping ? 'This replica is stopping.' : null;
  }

  /** The client connects with its first call. */
  open(): Promise<void> {
    return Promise.resolve();
  }

  close(timeoutMs: number): Promise<void> {
    return waitAtMost(timeoutMs, this.db.close());
  }

  override get supportsJobs(): boolean {
    return true;
  }

  override async runOnce(period: Period, work: () => unknown): Promise<unknown> {
    const { job, start, end, waitForCompletion } = period;
    const ttlMs = Math.min(Math.ceil(end - start) + clockDifferenceMs, maxTtlMs);
    const isWinner = await this.db.once(`jobs/${job}/${start}`, {
      ttlMs,
      timeoutMs: claimTimeoutMs,
    });
    if (!isWinner) return undefined;
    return waitForCompletion === true ? this.#unlessRunning(job, work) : work();
  }

  override isAlone(): Promise<boolean> {
    return Promise.resolve(false);
  }

  async #unlessRunning(job: string, work: () => unknown): Promise<unknown> {
    const run = { hasBegun: false };
    const begin = () => {
      run.hasBegun = true;
      return work();
    };
    try {
      return await this.db.lock(`jobs/${job}`, begin, { waitMs: 0, ttlMs: claimTimeoutMs });
    } catch (error) {
      const isHeld = error instanceof QuorateError && error.code === 'lock-held';
      if (isHeld && !run.hasBegun) return undefined;
      throw error;
    }
  }
}
