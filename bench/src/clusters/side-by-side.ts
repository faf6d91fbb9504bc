import { inspect } from 'node:util';
import { eventually } from '@quorate/test-kit';
import type { Run } from '../part.js';
import type { Cluster } from './cluster.js';
import { EtcdCluster } from './etcd.js';
import { HashicorpCluster } from './hashicorp.js';
import type { HttpCluster } from './http-cluster.js';
import { NatsCluster } from './nats.js';
import type { Network } from './network.js';
import { versions } from './peers.js';
import { QuorateCluster } from './quorate.js';

interface System<C extends Cluster> {
  start(parent: string, network?: Network): Promise<C>;
}

// Each list has only the systems that are built or installed.
export const quorateAndEtcd: readonly System<HttpCluster>[] =
  versions.etcd === null ? [QuorateCluster] : [QuorateCluster, EtcdCluster];
export const httpSystems =
  versions['hashicorp/raft'] === null ? quorateAndEtcd : [...quorateAndEtcd, HashicorpCluster];
export const nats = versions.NATS === null ? [] : [NatsCluster];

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
    await Promise.all(clusters.map((cluster) => cluster[Symbol.asyncDispose]()));
  }
}

/** Measures Quorate and etcd in turn, in each round. */
export function besideEtcd(
  run: Run,
  measure: (cluster: HttpCluster) => Promise<void>,
): Promise<void> {
  const starts = quorateAndEtcd.map((system) => () => system.start(run.dir));
  return sideBySide(starts, async (clusters) => {
    for (let round = 1; round <= run.rounds; round++) {
      for (const cluster of clusters) {
        run.progress(`round ${round} of ${run.rounds}: ${cluster.name}`);
        await alone(cluster, () => measure(cluster));
      }
    }
  });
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

/** Another system that does not recover from a pause must not end a long run. If Quorate does not recover, it has a bug. */
async function restartPeer(cluster: Cluster, error: unknown): Promise<void> {
  if (cluster.name === 'quorate' || cluster.restartKilled === undefined) throw error;
  process.stderr.write(`Restarting ${cluster.name} with its data: ${inspect(error)}\n`);
  await cluster.killAll();
  await cluster.restartKilled();
  await untilWritable(cluster);
}
