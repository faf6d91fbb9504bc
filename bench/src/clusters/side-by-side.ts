import { inspect } from 'node:util';
import { eventually } from '../../../tools/test-kit/index.mjs';
import type { Cluster } from './cluster.js';

/**
 * Starts several clusters, so that they can be measured in turn within seconds. The speed of a virtual machine
 * changes from minute to minute, and must affect all clusters equally. Each cluster is paused until it is passed
 * to `alone`.
 */
export async function sideBySide<C extends Cluster>(
  starts: readonly (() => Promise<C>)[],
  use: (clusters: readonly C[]) => Promise<void>,
): Promise<void> {
  const clusters: C[] = [];
  try {
    for (const start of starts) {
      const cluster = await start();
      clusters.push(cluster);
      cluster.pause();
    }
    await use(clusters);
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

/** Resumes one cluster, waits until it accepts writes, and pauses it again after `use`. */
export async function alone<T>(cluster: Cluster, use: () => Promise<T>): Promise<T> {
  cluster.resume();
  try {
    await untilWritable(cluster).catch((error: unknown) => restartPeer(cluster, error));
    return await use();
  } finally {
    cluster.pause();
  }
}

async function untilWritable(cluster: Cluster): Promise<void> {
  await eventually(() => cluster.writeOnce());
}

/** Another system that does not recover from a pause must not end a long run. In Quorate, that is a fault to find. */
async function restartPeer(cluster: Cluster, error: unknown): Promise<void> {
  if (cluster.name === 'quorate' || cluster.restartKilled === undefined) throw error;
  process.stderr.write(`Restarting ${cluster.name} with its data: ${inspect(error)}\n`);
  await cluster.killAll();
  await cluster.restartKilled();
  await untilWritable(cluster);
}
