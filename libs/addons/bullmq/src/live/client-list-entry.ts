import { hostname } from 'node:os';
import { hasCode, pause } from '@quorate/client/internals';
import { uniqueName } from '../unique-name.js';
import type { QueueAccess } from '../queue-access.js';

const ttlMs = 30_000;

/**
 * Lists a Worker or QueueEvents among the clients of its queue. No job depends on that, so failures are not reported. It uses a TTL,
 * because the timer of a lease would run millions of times in a test that advances fake timers by a month.
 */
export class ClientListEntry {
  /** Resolves after the first attempt to write the entry, also if that attempt fails. */
  readonly listed: Promise<unknown>;
  readonly ended: Promise<void>;
  readonly #key: string;

  constructor(
    private readonly access: QueueAccess,
    kind: 'worker' | 'events',
    private readonly name: string,
    private readonly until: AbortSignal,
  ) {
    this.#key = `${access.keys.clients}${kind}/${uniqueName()}`;
    this.listed = this.#write();
    this.ended = this.#keep();
  }

  async #keep(): Promise<void> {
    let error = await this.listed;
    while (!this.until.aborted && !hasCode(error, 'closed')) {
      await pause(ttlMs / 3, { signal: this.until, unref: true, realTime: true });
      error = await this.#write();
    }
    await this.access.store.db.remove(this.#key, { timeoutMs: 1000 }).catch(() => null);
  }

  /** Resolves with the error, if there is one. */
  #write(): Promise<unknown> {
    // This is the form of a line in Redis's CLIENT LIST, which BullMQ parses.
    const line = `addr=${hostname()} pid=${process.pid} name=${this.name}`;
    const options = { ttlMs, signal: this.until };
    return this.access.store.db.set(this.#key, line, options).catch((error: unknown) => error);
  }
}
