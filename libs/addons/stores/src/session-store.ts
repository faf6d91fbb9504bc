import type { Client, Entry } from '@quorate/client';
import { isHash, nameOf, ttlOf } from './limits.js';
import { checkStoreOptions, type StoreOptions } from './options.js';

export interface SessionStoreOptions extends StoreOptions {
  /** How long a session whose cookie has no expiry lasts after its last request. Default one day. */
  readonly ttlMs?: number | undefined;
}

interface Session {
  /** Stored only if the name in the cluster is its hash. `express-session` ignores a stored id. */
  id?: string;
  readonly cookie?: { expires?: Date | string | null | undefined };
}

type Callback<T = void> = (error: unknown, result?: T) => void;

/** What this file uses of the class `Store` of `express-session`. */
export interface BaseStore {
  createSession(request: object, session: object): object;
}

/** The class `Store` declares some methods as optional, and this store has them all. */
export type WithAllMethods<Store> = Store &
  Required<Pick<Store, keyof Store & ('touch' | 'all' | 'length' | 'clear')>>;

const dayMs = 24 * 60 * 60 * 1000;

/**
 * For `session({ store })`. The default prefix is `sessions/`.
 * @param session the module `express-session`, whose class `Store` every store must extend
 */
export function sessionStore<Store extends BaseStore>(
  client: Client,
  session: { readonly Store: abstract new () => Store },
  options: SessionStoreOptions = {},
): WithAllMethods<Store> {
  checkStoreOptions('sessionStore', options, ['prefix', 'ttlMs']);
  const Base: abstract new () => BaseStore = checkedModule(session).Store;
  const db = client.withPrefix(options.prefix ?? 'sessions/');
  const sessions = new Sessions(db, options.ttlMs ?? dayMs);
  /** The ids of the sessions that were read from the store. */
  const loaded = new WeakMap<object, string>();

  class QuorateStore extends Base {
    override createSession(request: { sessionID: string }, data: object): object {
      const created = super.createSession(request, data);
      loaded.set(created, request.sessionID);
      return created;
    }

    get(id: string, callback: Callback<Session | null>): void {
      report(sessions.get(id), callback);
    }

    set(id: string, data: Session, callback?: Callback): void {
      report(sessions.set(id, data, loaded.get(data) === id), callback);
    }

    touch(id: string, data: Session, callback?: Callback): void {
      report(sessions.touch(id, data), callback);
    }

    destroy(id: string, callback?: Callback): void {
      report(sessions.destroy(id), callback);
    }

    all(callback: Callback<Record<string, unknown>>): void {
      report(sessions.all(), callback);
    }

    length(callback: Callback<number>): void {
      report(db.count(), callback);
    }

    clear(callback?: Callback): void {
      report(
        db.removePrefix('', { all: true }).then(() => undefined),
        callback,
      );
    }
  }
  return new QuorateStore() as BaseStore as WithAllMethods<Store>;
}

/** One key for each session, which ends with its cookie. A renewal changes only the TTL of the key. */
class Sessions {
  constructor(
    private readonly db: Client,
    private readonly defaultTtlMs: number,
  ) {}

  async get(id: string): Promise<Session | null> {
    const entry = await this.db.getEntry(await nameOf(id));
    return entry && sessionIn(entry);
  }

  /** @param wasLoaded such a session is only replaced, so that a request that began before a logout does not undo it */
  async set(id: string, session: Session, wasLoaded: boolean): Promise<void> {
    const json = JSON.stringify(session);
    const leftMs = this.#leftMs(session);
    if (leftMs <= 0) return this.destroy(id);
    const key = await nameOf(id);
    const value = isHash(key) ? JSON.stringify({ ...(JSON.parse(json) as Session), id }) : json;
    await this.db.txn({
      if: wasLoaded ? [{ key, exists: true }] : [],
      then: [{ type: 'set', key, value, ttlMs: ttlOf(leftMs) }],
    });
  }

  async touch(id: string, session: Session): Promise<void> {
    const leftMs = this.#leftMs(session);
    if (leftMs <= 0) return this.destroy(id);
    const [key, ttlMs] = [await nameOf(id), ttlOf(leftMs)];
    const { results } = await this.db.txn({
      then: [
        { type: 'touch', key, ttlMs },
        { type: 'get', key },
      ],
    });
    const entry = results.at(-1)?.found;
    if (!entry) return;
    const stored = entry.json() as Session;
    if (settingsOf(stored) === settingsOf(session)) return;
    // A request that changes only the cookie, such as its maxAge, causes no `set`. A later write has its own cookie.
    const value = JSON.stringify({ ...stored, cookie: session.cookie });
    await this.db.txn({
      if: [{ key, index: entry.index }],
      then: [{ type: 'set', key, value, ttlMs }],
    });
  }

  async destroy(id: string): Promise<void> {
    await this.db.remove(await nameOf(id));
  }

  async all(): Promise<Record<string, unknown>> {
    const all: [string, unknown][] = [];
    for await (const entry of this.db.list()) {
      const id = isHash(entry.key) ? (entry.json() as Session).id : undefined;
      all.push([id ?? entry.key, sessionIn(entry)]);
    }
    return Object.fromEntries(all);
  }

  #leftMs({ cookie }: Session): number {
    return cookie?.expires ? new Date(cookie.expires).getTime() - Date.now() : this.defaultTtlMs;
  }
}

/** The cookie gets the expiry of the last renewal, which only the TTL of the key shows. */
function sessionIn(entry: Entry): Session {
  const session = entry.json() as Session;
  const { cookie } = session;
  if (isHash(entry.key)) delete session.id;
  if (cookie?.expires) {
    // The stored expiry is the later one if it is beyond the longest TTL.
    const expires = Math.max(new Date(cookie.expires).getTime(), Date.now() + (entry.ttlMs ?? 0));
    cookie.expires = new Date(expires).toISOString();
  }
  return session;
}

/** Equal for cookies that differ only in their expiry. */
function settingsOf({ cookie }: Session): string {
  return JSON.stringify(cookie, (name, value: unknown) => (name === 'expires' ? null : value));
}

function checkedModule<Module extends { readonly Store: unknown }>(module: Module): Module {
  if (typeof (module as Partial<Module> | undefined)?.Store === 'function') return module;
  throw new TypeError('Pass the module express-session as well: sessionStore(db, session).');
}

/** A caller without a callback would never learn of an error, so that becomes a warning. */
function report<T>(result: Promise<T>, callback: Callback<T> = warnOfError): void {
  result.then((value) => callback(null, value), callback);
}

function warnOfError(error: unknown): void {
  if (error instanceof Error) process.emitWarning(error);
}
