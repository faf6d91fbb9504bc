import { type Client, connect, QuorateError } from '@quorate/client';
import { hasCode, isTemporary, maxTtlMs, retry, tokenSetting } from '@quorate/client/internals';
import { waitAtMost } from '@quorate/embed/internals';
import type { Period, RaftNode } from '@quorate/raft';
import { forwarded } from '../check-options.js';
import type { UrlOptions } from '../options.js';
import { claimTimeoutMs, Host, type ScheduledJob } from './host.js';

/** A claim outlasts its period by this time, so that a replica whose clock is behind does not run the job again. */
const clockDifferenceMs = 60 * 60 * 1000;

/** The mean pause between two checks of a job in a long outage. Each replica makes them. */
const recheckMs = 5000;

/** The name of a job's lock. Its claims are below that name. */
const nameOf = (job: string) => `jobs/${job}`;

/** A remote cluster. The application has no node, and needs no disk. */
export class RemoteHost extends Host {
  readonly db: Client;
  /** Owns the connections, which closing a client with a prefix leaves open. */
  readonly #root: Client;
  readonly #stopping = new AbortController();

  constructor(options: UrlOptions) {
    super(options);
    const { url, prefix = '' } = options;
    if (!url) {
      throw new TypeError(
        'The url of RaftModule is empty. Pass a node URL, or store: true for a node in this process.',
      );
    }
    const named = {
      ...forwarded('url', options),
      [tokenSetting]: 'the option token of RaftModule',
    };
    delete named.prefix;
    this.#root = connect(url, named);
    this.db = prefix === '' ? this.#root : this.#root.withPrefix(prefix);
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

  override announceStop(): void {
    super.announceStop();
    this.#stopping.abort();
  }

  close(timeoutMs: number): Promise<void> {
    return waitAtMost(timeoutMs, this.#root.close());
  }

  override get supportsJobs(): boolean {
    return true;
  }

  override async obstacleTo({ job, waitForCompletion }: ScheduledJob): Promise<string | null> {
    const names = [`once/${nameOf(job)}/`, ...(waitForCompletion === true ? [nameOf(job)] : [])];
    // A node checks the token for both branches, and without a condition `else` never runs. Keys and locks have the same scope.
    const probe = { then: [], else: names.map((key) => ({ type: 'remove', key }) as const) };
    const { signal } = this.#stopping;
    const options = { signal, mayRepeat: isTemporary, maxMs: recheckMs, unref: true };
    try {
      await retry(() => this.db.txn(probe, { signal }), options);
      return null;
    } catch (error) {
      if (signal.aborted) return null;
      const { message } = error as QuorateError;
      if (!hasCode(error, 'outside-limits')) return message;
      const needed = names.map((name) => `'${this.db.prefix}${name}'`).join(' and ');
      return `${message} Set the option prefix of RaftModule to a prefix that the token may write, or let the token write ${needed}.`;
    }
  }

  override async runOnce(period: Period, work: () => unknown): Promise<unknown> {
    const { job, start, end, waitForCompletion } = period;
    const ttlMs = Math.min(Math.ceil(end - start) + clockDifferenceMs, maxTtlMs);
    const isWinner = await this.db.once(`${nameOf(job)}/${start}`, {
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
      return await this.db.lock(nameOf(job), begin, { waitMs: 0, ttlMs: claimTimeoutMs });
    } catch (error) {
      const isHeld = error instanceof QuorateError && error.code === 'lock-held';
      if (isHeld && !run.hasBegun) return undefined;
      throw error;
    }
  }
}
