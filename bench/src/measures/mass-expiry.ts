import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { until } from '../clusters/child.js';
import { value } from '../clusters/cluster.js';
import type { QuorateCluster } from '../clusters/quorate.js';

export const expiringKeys = 100_000;
/** All keys must be written in this time. */
const writingMs = 15_000;

export interface MassExpiry {
  readonly elections: number;
  /** From the common deadline until the last key is gone. */
  readonly lateMs: number;
  readonly pauseMs: number;
}

/** Writes keys whose TTLs all end at the same moment. The cluster must be empty, and have a `pauseMeter`. */
export async function massExpiry(cluster: QuorateCluster): Promise<MassExpiry> {
  const db = connect(await cluster.leaderUrl());
  const deadline = performance.now() + writingMs;
  const leftMs = () => Math.ceil(deadline - performance.now());
  let next = 0;
  const writer = async () => {
    while (next < expiringKeys) {
      if (leftMs() < 1000) throw new Error(`only ${next} keys were written before their deadline`);
      await db.set(`expiring/${next++}`, value, { ttlMs: leftMs() });
    }
  };
  try {
    await Promise.all(Array.from({ length: 256 }, writer));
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
