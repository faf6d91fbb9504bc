import { once } from 'node:events';
import { hostname } from 'node:os';
import { hasCode } from '@quorate/client/internals';
import { uniqueName } from '../layout.js';
import type { QueueAccess } from '../queue-access.js';
import { pause } from '../steps/patience.js';

const ttlMs = 30_000;
const retryMs = 1000;

/** Lists a Worker or QueueEvents among the clients of its queue. No job depends on that, so failures are not reported. */
export class Presence {
  /** Resolves after the first attempt. */
  readonly listed: Promise<void>;
  ended: Promise<void> | undefined;

  constructor(access: QueueAccess, kind: 'worker' | 'events', name: string, until: AbortSignal) {
    const key = `${access.keys.clients}${kind}/${uniqueName()}`;
    // This is the form of a line in Redis's CLIENT LIST, which BullMQ parses.
    const line = `addr=${hostname()} pid=${process.pid} name=${name}`;
    this.listed = new Promise((resolve) => {
      this.ended = keepKey(access, key, line, until, resolve).then(resolve);
    });
  }
}

async function keepKey(
  access: QueueAccess,
  key: string,
  value: string,
  until: AbortSignal,
  attempted: () => void,
): Promise<void> {
  const { db } = access.store;
  while (!until.aborted) {
    let lease;
    try {
      lease = await db.lease({ ttlMs, signal: until });
      await db.set(key, value, { lease, signal: until });
      attempted();
      if (!lease.signal.aborted) await once(lease.signal, 'abort', { signal: until });
    } catch (error) {
      if (hasCode(error, 'closed')) return;
      attempted();
    } finally {
      await lease?.[Symbol.asyncDispose]();
    }
    await pause(retryMs, until, false);
  }
}
