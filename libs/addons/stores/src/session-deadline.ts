// A key's TTL pauses in an outage and in a backup. So a login session also holds a deadline, which the application's clock checks.

/** The fields of a login session that the store reads. */
export interface Session {
  id?: unknown;
  /** Only `@fastify/session` has this method. It ignores changes to the cookie. */
  isModified?(): boolean;
  readonly cookie?: {
    expires?: Date | string | null | undefined;
    originalExpires?: unknown;
    /** The stored deadline, in milliseconds since 1970. The session packages never see it. */
    endsAt?: number | undefined;
    readonly originalMaxAge?: number | null | undefined;
  };
  /** `@fastify/session` keeps the key at `regenerate`, and changes this generation. */
  readonly __fastifySessionMetadata?: { readonly generation?: string };
}

/** A deadline is late by a tenth of the lifetime, but at most by this time, so that most renewals need not write the value. */
const maxSlackMs = 60_000;

/**
 * Whether the stored expiry of the cookie is the deadline. From version 11.2, `@fastify/session` stores each new expiry. A cookie
 * with an expiry and without a maxAge ends at a fixed date, which no request renews.
 */
export function hasExactExpiry({ cookie, __fastifySessionMetadata: metadata }: Session): boolean {
  return Boolean(cookie?.expires) && (metadata !== undefined || cookie?.originalMaxAge === null);
}

/**
 * A session that is stored without `endsAt` ends with its stored cookie. If that cookie has no
 * expiry either, the session lasts as long as its key.
 */
export function deadlineOf(stored: Session): number {
  const { expires, endsAt } = stored.cookie ?? {};
  const expiry = expires ? new Date(expires).getTime() : Infinity;
  return hasExactExpiry(stored) ? expiry : (endsAt ?? expiry);
}

/**
 * The deadline is inside the cookie, because the session packages drop unknown cookie fields. So a replica that renews the session
 * without knowing `endsAt` removes it, and leaves no outdated deadline behind.
 * @param session parsed JSON
 */
export function withDeadline<Parsed extends Session>(session: Parsed, ttlMs: number): Parsed {
  if (!session.cookie || hasExactExpiry(session)) return session;
  const endsAt = Date.now() + ttlMs + slackOf(ttlMs);
  return { ...session, cookie: { ...session.cookie, endsAt } };
}

/** Whether a renewal for `ttlMs` may leave the stored deadline as it is. A replica whose clock is ahead may have written it. */
export function isDeadlineCurrent(stored: Session, ttlMs: number): boolean {
  const lateMs = deadlineOf(stored) - Date.now() - ttlMs;
  return lateMs >= 0 && lateMs <= 2 * slackOf(ttlMs);
}

function slackOf(ttlMs: number): number {
  return Math.min(Math.floor(ttlMs / 10), maxSlackMs);
}
