import type { Client, QuorateError } from '@quorate/client';
import { warnOnce } from '@quorate/client/internals';
import { isHash, longestTtlMs, nameOf, ttlOf } from './limits.js';
import { checkStoreOptions, type StoreOptions } from './options.js';

interface Stored {
  /** Only if the name in the cluster is its hash. */
  readonly key?: string;
  readonly value: unknown;
}

interface Write {
  readonly key: string;
  readonly value: unknown;
  readonly ttl?: number;
}

export interface KeyvStoreOptions extends StoreOptions {
  /** Whether a refused write removes the old entry, if both have a TTL. Default true. */
  readonly cache?: boolean | undefined;
}

/** A store for `new Keyv({ store })`. Call this function once for each Keyv instance. The default prefix is `keyv/`. */
export function keyvStore(db: Client, options: KeyvStoreOptions = {}): KeyvStore {
  checkStoreOptions('keyvStore', options, ['prefix', 'cache']);
  return new KeyvStore(db.withPrefix(options.prefix ?? 'keyv/'), options.cache);
}

/**
 * A storage adapter of Keyv 5, which Keyv 6 accepts too. It has no `has`: Keyv then reads the value, and checks the
 * expiry in it to the millisecond.
 */
export class KeyvStore {
  /** Keyv 5 offers `iterator` only for a fixed list of dialects. */
  readonly opts = { dialect: 'etcd' };
  readonly #allNamespaces: Client;
  readonly #isCache: boolean;
  #namespace: string | undefined;
  #keyvCount = 0;
  #isNewKeyv = false;
  #isShared = false;
  #hasSetMany: boolean | undefined;

  constructor(db: Client, isCache = true) {
    this.#allNamespaces = db;
    this.#isCache = isCache;
    // Not in the type, because the type of Keyv 5 does not allow a `setMany` that is undefined.
    Object.defineProperty(this, 'setMany', { get: () => this.#offerSetMany() });
  }

  /** Set by Keyv 5. If several Keyv instances share a store, they all use the namespace that was set last. */
  get namespace(): string | undefined {
    return this.#namespace;
  }

  set namespace(namespace: string | undefined) {
    if (this.#isNewKeyv) this.#keyvCount++;
    this.#isNewKeyv = false;
    this.#isShared ||= this.#keyvCount > 1 && namespace !== this.#namespace;
    this.#namespace = namespace;
    if (this.#isShared) warnOnce(sharedStore(namespace));
  }

  async get<Value>(key: string): Promise<Value | undefined> {
    const db = await this.#ownNamespace();
    return (await db.getJson<Stored>(await nameOf(key)))?.value as Value | undefined;
  }

  /** The reads travel in one batch. */
  async getMany<Value>(keys: string[]): Promise<(Value | undefined)[]> {
    return Promise.all(keys.map((key) => this.get<Value>(key)));
  }

  async set(key: string, value: unknown, ttl?: number): Promise<boolean> {
    const [db, name] = await Promise.all([this.#ownNamespace(), nameOf(key)]);
    const stored: Stored = isHash(name) ? { key, value } : { value };
    // A value must not end early. Keyv removes one with a longer TTL when it finds it expired.
    const ttlMs = ttl && ttl <= longestTtlMs ? ttlOf(ttl) : undefined;
    try {
      await db.setJson(name, stored, { ttlMs });
    } catch (error) {
      if (this.#isCache && ttlMs !== undefined && isRefusal(error)) await removeStale(db, name);
      throw error;
    }
    return true;
  }

  async delete(key: string): Promise<boolean> {
    const db = await this.#ownNamespace();
    return (await db.remove(await nameOf(key))).existed;
  }

  async clear(): Promise<void> {
    if (this.#isShared) throw new TypeError(sharedStore(this.#namespace));
    const db = await this.#ownNamespace();
    await db.removePrefix('', { all: true });
  }

  async *iterator<Value>(): AsyncGenerator<[string, Awaited<Value>], void> {
    const db = await this.#ownNamespace();
    for await (const entry of db.list()) {
      const { key, value } = entry.json() as Required<Stored>;
      yield [isHash(entry.key) ? key : entry.key, value as Awaited<Value>];
    }
  }

  /** Each error is the rejection of a call, so there are no events. Each new Keyv calls this before it sets the namespace. */
  on(): this {
    this.#isNewKeyv = true;
    return this;
  }

  /**
   * Without `setMany`, Keyv 6 stops at the first refusal, which leaves the later entries stale. With it, Keyv 5 skips its hooks.
   * Only Keyv 6 asks before it has set a namespace, and it relies on the first answer.
   */
  #offerSetMany() {
    this.#hasSetMany ??= this.#keyvCount === 0;
    return this.#hasSetMany ? (writes: Write[]) => this.#setMany(writes) : undefined;
  }

  async #setMany(writes: Write[]): Promise<boolean[]> {
    let refusal: QuorateError | undefined;
    for (const { key, value, ttl } of writes) {
      try {
        await this.set(key, value, ttl);
      } catch (error) {
        if (!isRefusal(error)) throw error;
        refusal ??= error;
      }
    }
    if (refusal !== undefined) throw refusal;
    return writes.map(() => true);
  }

  /** The name of a namespace has no slash, so that none contains another. */
  async #ownNamespace(): Promise<Client> {
    const name = await nameOf((this.namespace ?? '').replace(/[%/]/g, encodeURIComponent));
    return this.#allNamespaces.withPrefix(`${name}/`);
  }
}

/** In an outage, a removal would fail too. After an unknown outcome, the entry may be the new one. */
function isRefusal(error: unknown): error is QuorateError {
  const { outcome, about, code } = error as Partial<QuorateError>;
  const lacksRoom = code === 'quota-exceeded' || code === 'overloaded';
  return outcome === 'not-applied' && (about === 'call' || lacksRoom);
}

/** An entry without a TTL is no part of a cache, and stays. */
async function removeStale(db: Client, name: string): Promise<void> {
  const entry = await db.getEntry(name);
  if (entry?.ttlMs === undefined) return;
  await db.remove(name, { ifIndex: entry.index }).catch((error: unknown) => {
    if ((error as QuorateError).code !== 'condition-failed') throw error;
  });
}

function sharedStore(namespace = ''): string {
  return (
    `One keyvStore serves several Keyv namespaces, and keeps the keys of all in the namespace '${namespace}'. ` +
    'So clear() fails and removes nothing. Call keyvStore(db) once for each Keyv.'
  );
}
