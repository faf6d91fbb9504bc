import { NodeStatus, SnapshotTaken } from '@quorate/contract';
import { until } from '../../../tools/test-kit/index.mjs';
import { rssOf } from '../clusters/process-usage.js';
import type { QuorateCluster } from '../clusters/quorate.js';
import { fill } from '../load/fill.js';

export interface Million {
  readonly keys: number;
  /** Resident memory of a node with all keys. */
  readonly rssBytes: number;
  readonly snapshotMs: number;
  readonly snapshotBytes: number;
  /** Longest delay of the leader's event loop during the snapshot. */
  readonly pauseMs: number;
  readonly installMs: number;
  readonly installMBps: number;
}

/**
 * Writes the keys, takes a snapshot, and adds a node that receives it. The cluster must have been started with
 * `pauseMeter`.
 */
export async function million(cluster: QuorateCluster, keys: number): Promise<Million> {
  await fill(cluster, keys);
  const leader = await cluster.leaderUrl();
  await cluster.longestPause();
  const snapshotStart = performance.now();
  const response = await fetch(`${leader}/snapshot`, { method: 'POST' });
  const { bytes: snapshotBytes } = SnapshotTaken.parse(await response.json());
  const snapshotMs = performance.now() - snapshotStart;
  const pauseMs = await cluster.longestPause();
  const rssBytes = rssOf(cluster.pids[0] ?? 0);

  const installStart = performance.now();
  const url = await cluster.add('new-node');
  await until('the new node to have all keys', async () => {
    const status = NodeStatus.parse(await (await fetch(`${url}/status`)).json());
    return status.keys >= keys;
  });
  const installMs = performance.now() - installStart;
  const installMBps = snapshotBytes / 1e6 / (installMs / 1000);
  return { keys, rssBytes, snapshotMs, snapshotBytes, pauseMs, installMs, installMBps };
}
