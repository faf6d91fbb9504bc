// Each row of "Prefix limits for add-ons" as a workload that grows without bound.
import { promisify } from 'node:util';
import { Queue } from 'bullmq';
import session from 'express-session';
import Keyv from 'keyv';
import { queue } from 'quorate/queue';
import { keyvStore, rateLimitStore, sessionStore, throttlerStorage } from 'quorate/stores';
import { topic } from 'quorate/topic';

const hourMs = 3_600_000;
const text = 'x'.repeat(5000);

/** By prefix, a function that stores the data for one id. */
export function runawaysOf(db, { RateLimiterQuorate, secondaryStorage }) {
  const keyv = (options) => new Keyv({ store: keyvStore(db, options), throwOnErrors: true });
  const [flags, cache] = [keyv(), keyv({ prefix: 'cache/', cache: true })];
  const reports = new Queue('reports', { connection: {} });
  const counters = rateLimitStore(db);
  counters.init({ windowMs: hourMs, limit: 10 });
  const limiter = new RateLimiterQuorate({ points: 10, duration: 3600 });
  const sessions = sessionStore(db, session);
  const own = db.withPrefix('app/');
  return {
    'bullmq/': () => reports.add('report', text),
    'queues/': () => queue(db, 'work').add(text),
    'topics/': () => topic(db, 'news', { keepMs: hourMs }).publish(text),
    'cache/': (id) => cache.set(id, text, hourMs),
    'keyv/': (id) => flags.set(id, text),
    'rate-limit/': (id) => counters.increment(id),
    'throttler/': (id) => throttlerStorage(db).increment(id, hourMs, 10, 0, 'default'),
    'limiter/': (id) => limiter.consume(id),
    'auth/': (id) => secondaryStorage.set(id, text, 3600),
    async 'app/'(id) {
      const key = `feed/${await own.increment('last')}`;
      await own.set(`users/${id}`, text, { ifAbsent: true, ttlMs: hourMs });
      await own.txn({ then: [{ type: 'set', key, value: text }] });
    },
    'sessions/': (id) =>
      promisify(sessions.set.bind(sessions))(id, { cookie: new session.Cookie(), text }),
  };
}

/** Writes until the store rejects a write for lack of space, and returns the error's message. */
export async function fill(write) {
  for (let n = 0; ;) {
    const writes = Array.from({ length: 100 }, () => write(`${n++}`.padStart(40, '0')));
    for (const { reason } of await Promise.allSettled(writes)) {
      // An adapter's short timeout can pass on a busy machine.
      if (reason && reason.code !== 'timeout') return reason.message;
    }
  }
}
