import type { Client, Entry } from '@quorate/client';
import { closestTtl } from '@quorate/client/internals';
import { isHash, storedNameOf } from './key-names.js';
import { withTimeout } from './options.js';

/** The fields of a login session that the store reads. */
export interface Session {
  id?: unknown;
  readonly cookie?: {
    expires?: Date | string | null | undefined;
    originalExpires?: unknown;
    readonly originalMaxAge?: number | null | undefined;
  };
  /** `@fastify/session` keeps the key at `regenerate`, and changes this generation. */
  readonly __fastifySessionMetadata?: { readonly generation?: string };
}

/** If the key is a hash, the stored field `id` holds the id of the session. An application's own field `id` then moves to `#id`. */
type Stored = Session & { '#id'?: unknown };

/** Stores each login session in one key, which expires with the session's cookie. */
export class Sessions {
  constructor(
    private readonly db: Client,
    private readonly defaultTtlMs: number,
    private readonly timeoutMs: number | undefined,
    private readonly isFastify: boolean,
  ) {}

  async get(id: string): Promise<Session | null> {
    const entry = await this.db.getEntry(await storedNameOf(id), { timeoutMs: this.timeoutMs });
    const session = entry && this.#sessionIn(entry);
    // `@fastify/session` would regenerate an expired session, which fails for all but one of a browser's concurrent requests.
    return session && this.isFastify && this.#leftMs(session) <= 0 ? null : session;
  }

  /** @param wasLoaded if true, the write never creates the key, so a request that began before a logout does not undo the logout */
  async set(id: string, session: Session, wasLoaded: boolean): Promise<void> {
    const json = JSON.stringify(session);
    const leftMs = this.#leftMs(session);
    if (leftMs <= 0) return this.destroy(id);
    const key = await storedNameOf(id);
    const value = isHash(key) ? JSON.stringify(withStoredId(json, id)) : json;
    await this.db.txn(
      {
        if: wasLoaded ? [{ key, exists: true }] : [],
        then: [{ type: 'set', key, value, ttlMs: closestTtl(leftMs) }],
      },
      { timeoutMs: this.timeoutMs },
    );
  }

  /**
   * Replaces the stored session only if it has this generation. Of several saves of one generation, the last one stays.
   * @throws Error with the code `ENOENT` otherwise, as `@fastify/session` demands
   */
  async replaceGeneration(id: string, generation: string, session: Session): Promise<void> {
    const json = JSON.stringify(session);
    const leftMs = this.#leftMs(session);
    const key = await storedNameOf(id);
    const replace = (stored: Stored | undefined): Stored => {
      if (stored === undefined || generationOf(stored, id) !== generation) throw endedError();
      const next = isHash(key) ? withStoredId(json, id) : (JSON.parse(json) as Stored);
      // Each load computes this field from `expires`. With it, the first renewal would need more room, and fail in a full prefix.
      delete next.cookie?.originalExpires;
      return next;
    };
    await withTimeout(this.timeoutMs, async (timeLeft) => {
      await this.db.update(key, replace, { ttlMs: closestTtl(leftMs), ...timeLeft() });
      if (leftMs <= 0) await this.db.remove(key, timeLeft());
    });
  }

  /** Renews the TTL of the key. Writes the value only if the cookie's settings have changed, or its stored expiry counts. */
  async touch(id: string, session: Session): Promise<void> {
    const leftMs = this.#leftMs(session);
    if (leftMs <= 0) return this.destroy(id);
    const [key, ttlMs] = [await storedNameOf(id), closestTtl(leftMs)];
    await withTimeout(this.timeoutMs, async (timeLeft) => {
      const then = [
        { type: 'touch', key, ttlMs },
        { type: 'get', key },
      ] as const;
      const entry = (await this.db.txn({ then }, timeLeft())).results.at(-1)?.found;
      if (!entry) return;
      const stored = entry.json() as Stored;
      if (!hasExactExpiry(stored) && cookieSettingsOf(stored) === cookieSettingsOf(session)) return;
      // `express-session` calls no `set` for a request that changes only the cookie, such as its maxAge.
      // If another request has written the session since the read, its cookie is newer and stays.
      const value = JSON.stringify({ ...stored, cookie: session.cookie });
      await this.db.txn(
        { if: [{ key, index: entry.index }], then: [{ type: 'set', key, value, ttlMs }] },
        timeLeft(),
      );
    });
  }

  async destroy(id: string): Promise<void> {
    await this.db.remove(await storedNameOf(id), { timeoutMs: this.timeoutMs });
  }

  async all(): Promise<Record<string, unknown>> {
    const all: [string, unknown][] = [];
    for await (const entry of this.db.list('', { timeoutMs: this.timeoutMs })) {
      const id = isHash(entry.key) ? (entry.json() as { id?: string }).id : undefined;
      all.push([id ?? entry.key, this.#sessionIn(entry)]);
    }
    return Object.fromEntries(all);
  }

  count(): Promise<number> {
    return this.db.count('', { timeoutMs: this.timeoutMs });
  }

  async clear(): Promise<void> {
    await this.db.removePrefix('', { all: true, timeoutMs: this.timeoutMs });
  }

  /** `touch` usually changes only the TTL of the key, so the expiry of the cookie is computed from that TTL. */
  #sessionIn(entry: Entry): Session {
    const stored = entry.json() as Stored;
    const { cookie } = stored;
    const isExact = this.isFastify && hasExactExpiry(stored);
    // A cookie with an expiry and without a maxAge ends at a fixed date, which no request renews.
    if (!isExact && cookie?.expires && cookie.originalMaxAge !== null) {
      // The stored expiry is the later one if it lies beyond the longest TTL.
      const expires = Math.max(new Date(cookie.expires).getTime(), Date.now() + (entry.ttlMs ?? 0));
      cookie.expires = new Date(expires).toISOString();
    }
    return isHash(entry.key) ? withoutStoredId(stored) : stored;
  }

  #leftMs({ cookie }: Session): number {
    return cookie?.expires ? new Date(cookie.expires).getTime() - Date.now() : this.defaultTtlMs;
  }
}

function withStoredId(json: string, id: string): Stored {
  const session = JSON.parse(json) as Session;
  return { ...session, '#id': session.id, id };
}

function withoutStoredId({ id: _, '#id': ownId, ...session }: Stored): Session {
  return ownId === undefined ? session : { ...session, id: ownId };
}

/** From version 11.2, `@fastify/session` stores each new expiry. Unlike the key's TTL, that date does not pause in an outage. */
function hasExactExpiry(session: Session): boolean {
  return session.__fastifySessionMetadata !== undefined;
}

/** The result is equal for cookies that differ only in their expiry. */
function cookieSettingsOf({ cookie }: Session): string {
  return JSON.stringify(cookie, (name, value: unknown) => (name === 'expires' ? null : value));
}

/** A session that `@fastify/session` wrote before version 11.2 has no metadata. Its id is then its generation. */
function generationOf(session: Session, id: string): string {
  return session.__fastifySessionMetadata?.generation ?? id;
}

function endedError(): Error {
  const message = 'The login session has ended or was regenerated, so its change was not saved.';
  return Object.assign(new Error(message), { code: 'ENOENT' });
}
