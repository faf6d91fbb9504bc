import type { Client, Lease, WatchEvent } from '@quorate/client';
import { hasCode } from '@quorate/client/internals';
import type { Report } from './reporter.js';
import { pauseBeforeRetry } from './waiting.js';

/** The values of a server's key. They have one length, so that a full store takes the change. */
const [live, lost] = ['live', 'lost'];
const announceMs = 500;

interface Listener {
  onChange(): void;
  /** This server closes with events that it could not store. */
  onLoss(id: string): void;
}

/** Each server has one key under a lease, and watches the keys of the others. */
export class Presence {
  /** The ids of the other servers; null until the cluster has answered. An outage leaves the list as it was. */
  others: readonly string[] | null = null;
  readonly #ids = new Set<string>();
  #lease: Lease | undefined;

  constructor(
    private readonly db: Client,
    private readonly own: { readonly prefix: string; readonly id: string; readonly ttlMs: number },
    private readonly listener: Listener,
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

  /** Never rejects. In an outage, the other servers learn nothing. */
  async announceLoss(): Promise<void> {
    if (this.#lease === undefined) return;
    const options = { lease: this.#lease, timeoutMs: announceMs };
    await this.db.set(this.own.prefix + this.own.id, lost, options).catch(this.report);
  }

  #onEvent(event: WatchEvent): void {
    const idIn = (key: string) => key.slice(this.own.prefix.length);
    if (event.type === 'reset') {
      this.#ids.clear();
      for (const { key } of event.items) this.#ids.add(idIn(key));
    }
    for (const change of event.type === 'change' ? event.changes : []) {
      if (change.type === 'set') {
        this.#ids.add(idIn(change.key));
        if (change.entry.value === lost) this.listener.onLoss(idIn(change.key));
      } else if (change.type !== 'lock') this.#ids.delete(idIn(change.key));
    }
    this.others = [...this.#ids].filter((id) => id !== this.own.id);
    this.listener.onChange();
  }

  async #holdKey(ended: AbortSignal): Promise<void> {
    const { prefix, id, ttlMs } = this.own;
    const lease = (this.#lease = await this.db.lease({ ttlMs, signal: ended }));
    const signal = AbortSignal.any([ended, lease.signal]);
    const write = () => this.db.set(prefix + id, live, { lease, signal });
    try {
      await write();
      for await (const event of this.db.watch(prefix, { signal })) {
        this.#onEvent(event);
        if (!this.#ids.has(id)) await write();
      }
    } finally {
      // A lease that could not be renewed may still hold the key, until the next lease takes the key over.
      if (!lease.signal.aborted) await lease[Symbol.asyncDispose]();
    }
  }
}
