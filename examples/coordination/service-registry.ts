import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { type Client, QuorateError } from 'quorate/client';

/** Keeps an address in the registry until the client is closed. If the process dies, it vanishes after `ttlMs`. */
export async function register(db: Client, service: string, address: string, ttlMs = 10_000) {
  for (;;) {
    try {
      await using lease = await db.lease({ ttlMs });
      const lost = once(lease.signal, 'abort');
      await db.set(`services/${service}/${address}`, address, { lease });
      // A lost lease never returns, so the next round takes a new one.
      await lost;
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      if (error.code === 'closed') return;
      if (!error.retryable && error.code !== 'lease-not-found') throw error;
      await pause(500);
    }
  }
}

/** The addresses of a service: now, and after each change. */
export async function* discover(db: Client, service: string) {
  for await (const entries of db.mirror(`services/${service}/`)) {
    yield [...entries.values()].map((entry) => entry.text()).sort();
  }
}
