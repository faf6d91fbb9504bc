import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '../../../tools/test-kit/index.mjs';
import { value } from '../clusters/cluster.js';
import type { QuorateCluster } from '../clusters/quorate.js';

export const expiringKeys = 100_000;

export interface MassExpiry {
  readonly elections: number;
  /** From the common deadline until the last key is gone. */
  readonly lateMs: number;
  readonly pauseMs: number;
}

/** Writes keys whose TTLs all end at the same moment. The cluster must be empty, and have a `pauseMeter`. */
export async function massExpiry(cluster: QuorateCluster): Promise<MassExpiry> {
  const db = connect(await cluster.leaderUrl());
  try {
    // A first pass with a long TTL shows how long the writing takes on this machine.
    const startedAt = performance.now();
    await forEachKey((key) => db.set(key, value, { ttlMs: 3_600_000 }));
    const deadline = performance.now() + 2 * (performance.now() - startedAt) + 3000;
    const leftMs = () => Math.ceil(deadline - performance.now());
    await forEachKey((key) => {
      if (leftMs() < 1000) throw new Error(`${key} was not written before its deadline`);
      return db.set(key, value, { ttlMs: leftMs() });
    });
    await sleep(leftMs() - 500);
    const { term } = await cluster.leaderStatus();
    await cluster.longestPause();
    const after = await until('all keys to expire', async () => {
      const status = await cluster.leaderStatus();
      return status.keys === 0 ? status : null;
    });
    return {
      elections: after.term - term,
      lateMs: -leftMs(),
      pauseMs: await cluster.longestPause(),
    };
  } finally {
    await db.close();
  }
}

async function forEachKey(write: (key: string) => Promise<unknown>): Promise<void> {
  let next = 0;
  const writer = async () => {
    while (next < expiringKeys) await write(`expiring/${next++}`);
  };
  await Promise.all(Array.from({ length: 1000 }, writer));
}
