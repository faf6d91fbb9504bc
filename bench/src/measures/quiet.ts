import { setTimeout as sleep } from 'node:timers/promises';
import { type KvCluster, value } from '../clusters/cluster.js';
import type { NatsCluster } from '../clusters/nats.js';
import { rssOf } from '../clusters/process-usage.js';
import { measureCalls } from '../load/calls.js';
import { keyOf } from '../load/load.js';
import { openClient } from '../load/node-clients.js';

export const pauseSeconds = 6;
const idleSeconds = 5;
const clients = 25;
/** Between the writes of two clients, so that each finds the cluster idle. */
const gapMs = 40;

export interface Quiet {
  readonly system: string;
  /** Resident memory of the largest node of a new cluster. */
  readonly idleBytes: number;
  /** The time of each client's first write after its pause. */
  readonly afterPauseMs: readonly number[];
}

/** Measures a new cluster that has little to do. */
export async function quiet(cluster: KvCluster | NatsCluster): Promise<Quiet> {
  await sleep(idleSeconds * 1000);
  const idleBytes = Math.max(...cluster.pids.map(rssOf));
  return { system: cluster.name, idleBytes, afterPauseMs: await writesAfterPause(cluster) };
}

/** The pauses of all clients overlap, so many writes take no longer than one. */
async function writesAfterPause(cluster: KvCluster | NatsCluster): Promise<number[]> {
  const all = await Promise.all(Array.from({ length: clients }, () => openClient(cluster)));
  try {
    // Connects the clients, and gets the code on both sides optimized.
    const warmUp = { operation: 'writes', callers: 1, seconds: 2, keys: clients } as const;
    await Promise.all(all.map((client) => measureCalls(client, warmUp)));
    await sleep(pauseSeconds * 1000);
    const durations = [];
    for (const [at, client] of all.entries()) {
      const sentAt = performance.now();
      await client.set(keyOf(at), value);
      durations.push(performance.now() - sentAt);
      await sleep(gapMs);
    }
    return durations;
  } finally {
    for (const client of all) await client.close();
  }
}
