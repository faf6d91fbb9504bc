import type { Client, Entry, Lease, WatchEvent } from '@quorate/client';
import { hasCode, kindOf, retry, withoutOrder } from '@quorate/client/internals';
import { keysOf, writtenIn } from '@quorate/topic/internals';
import { answersPrefix } from './answers/format.js';
import type { Report } from './reporter.js';

/**
 * The values of a server's key. `lost` means that some server has closed with events that it could not store.
 * Both values have the same length, so even a full store accepts the change.
 */
const [live, lost] = ['live', 'lost'];
const announceOptions = { timeoutMs: 500 };
const retryOptions = { firstMs: 500, mayRepeat: (error: unknown) => !hasCode(error, 'closed') };

interface OwnServer {
  readonly topicName: string;
  readonly id: string;
  readonly leaseMs: number;
}

interface Listener {
  /** Called when the list of servers may have changed. */
  onChange(): void;
  /** Called when any server, including this one, closes with events that it could not store. */
  onLoss(): void;
  /** Gets the new keys with answers to this server's requests. */
  onAnswers(entries: readonly Entry[], signal: AbortSignal): Promise<void>;
}

/**
 * Each server has one key under a lease, and watches the keys of the others.
 * The same watch brings the answers to its requests, so it gets a server's last answer before it learns that the server has left.
 *
 * A full store rejects keys, but has a reserve for locks. So a server without a key holds or awaits
 * the lock `unlisted`, which tells all servers that their list is incomplete.
 */
export class Presence {
  /** The ids of the other servers; null while any server is unlisted. An outage keeps the list. */
  others: readonly string[] | null = null;
  readonly #ids = new Set<string>();
  #hasUnlisted = false;
  readonly #unlistedLock: string;
  readonly #serversPrefix: string;
  readonly #answersPrefix: string;

  constructor(
    private readonly db: Client,
    private readonly own: OwnServer,
    private readonly listener: Listener,
    private readonly report: Report,
  ) {
    this.#unlistedLock = `${keysOf(own.topicName).prefix}unlisted`;
    this.#serversPrefix = `${keysOf(own.topicName).prefix}servers/`;
    this.#answersPrefix = answersPrefix(own.topicName, own.id);
  }

  /** Resolves when the signal has aborted or the client has closed. The key is then removed, or left to expire. */
  async run(ended: AbortSignal): Promise<void> {
    const options = { ...retryOptions, signal: ended, onRetry: this.report };
    // When the lease is lost, the server takes a new lease and writes its key again.
    while (!ended.aborted) {
      try {
        await retry(() => this.#holdKey(ended), options);
      } catch {
        return;
      }
    }
  }

  /** Tells the other servers that events of this server are lost. In an outage, it rejects, and they are not told. */
  async announceLoss(): Promise<void> {
    if (await this.#markLost(this.#serversPrefix + this.own.id)) return;
    // A full store may have rejected this server's key. Any other key will do, because each server watches them all.
    for await (const { key } of this.db.list(this.#serversPrefix, withoutOrder(announceOptions))) {
      if (await this.#markLost(key)) return;
    }
  }

  /** Resolves with false if the key does not exist. The key keeps its lease. */
  async #markLost(key: string): Promise<boolean> {
    const then = [{ type: 'set', key, value: lost, keepTtl: true }] as const;
    return (await this.db.txn({ if: [{ key, exists: true }], then }, announceOptions)).succeeded;
  }

  async #holdKey(ended: AbortSignal): Promise<void> {
    const { id, leaseMs } = this.own;
    const lease = await this.db.lease({ ttlMs: leaseMs, signal: ended });
    const signal = AbortSignal.any([ended, lease.signal]);
    const prefix = [this.#serversPrefix, this.#answersPrefix];
    const watched = { prefix, lock: this.#unlistedLock };
    try {
      await this.#writeKey(lease, signal);
      for await (const event of this.db.watch(watched, { signal })) {
        const answers = writtenIn(event).filter(({ key }) => key.startsWith(this.#answersPrefix));
        if (answers.length > 0) await this.listener.onAnswers(answers, ended);
        this.#updateServers(event);
        if (!this.#ids.has(id)) await this.#writeKey(lease, signal);
      }
    } finally {
      // A lease whose renewal has failed is not revoked, so the key stays until it expires or the next lease takes it over.
      if (!lease.signal.aborted) await lease[Symbol.asyncDispose]();
    }
  }

  async #writeKey(lease: Lease, signal: AbortSignal): Promise<void> {
    const write = () => this.db.set(this.#serversPrefix + this.own.id, live, { lease, signal });
    try {
      await write();
    } catch (error) {
      if (kindOf(error) !== 'refused-for-now') throw error;
      this.others = null;
      this.report(error);
      const untilWritten = () => retry(write, { ...retryOptions, signal, onRetry: this.report });
      await this.db.lock(this.#unlistedLock, untilWritten, { lease, signal });
    }
  }

  #updateServers(event: WatchEvent): void {
    const isServer = (key: string) => key.startsWith(this.#serversPrefix);
    const idIn = (key: string) => key.slice(this.#serversPrefix.length);
    if (event.type === 'reset') {
      this.#hasUnlisted = event.locks.length > 0;
      this.#ids.clear();
      for (const { key } of event.items) if (isServer(key)) this.#ids.add(idIn(key));
    }
    for (const change of event.type === 'change' ? event.changes : []) {
      if (change.type === 'lock') this.#hasUnlisted = change.holder !== null;
      if (change.type === 'lock' || !isServer(change.key)) continue;
      if (change.type === 'set') {
        this.#ids.add(idIn(change.key));
        if (change.entry.value === lost) this.listener.onLoss();
      } else this.#ids.delete(idIn(change.key));
    }
    this.others = this.#hasUnlisted ? null : [...this.#ids].filter((id) => id !== this.own.id);
    this.listener.onChange();
  }
}
