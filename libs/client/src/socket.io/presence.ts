import type { Client } from '../client.js';
import { hasCode } from '../error.js';
import type { Report } from './reporter.js';
import { pauseBeforeRetry } from './waiting.js';

/** Each server has one key under a lease, and watches the keys of the others. */
export class Presence {
  /** The ids of the other servers; null until the cluster has answered. An outage leaves the list as it was. */
  others: readonly string[] | null = null;

  constructor(
    private readonly db: Client,
    private readonly own: { readonly prefix: string; readonly id: string; readonly ttlMs: number },
    private readonly onChange: () => void,
    private readonly report: Report,
  ) {}

  /** Resolves when the signal has aborted, and the key is removed or left to expire. */
  async run(ended: AbortSignal): Promise<void> {
    while (!ended.aborted) {
      try {
        await this.#holdKey(ended);
      } catch (error) {
        if (hasCode(error, 'closed')) return;
        this.report(error);
      }
      await pauseBeforeRetry(ended);
    }
  }

  async #holdKey(ended: AbortSignal): Promise<void> {
    const { prefix, id, ttlMs } = this.own;
    const lease = await this.db.lease({ ttlMs, signal: ended });
    const signal = AbortSignal.any([ended, lease.signal]);
    const write = () => this.db.set(prefix + id, '', { lease, signal });
    try {
      await write();
      for await (const keys of this.db.mirror(prefix, { signal })) {
        const ids = [...keys.keys()].map((key) => key.slice(prefix.length));
        this.others = ids.filter((one) => one !== id);
        this.onChange();
        if (!ids.includes(id)) await write();
      }
    } finally {
      // A lease that could not be renewed may still hold the key, until the next lease takes the key over.
      if (!lease.signal.aborted) await lease[Symbol.asyncDispose]();
    }
  }
}
